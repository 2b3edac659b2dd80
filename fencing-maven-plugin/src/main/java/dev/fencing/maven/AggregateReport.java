package dev.fencing.maven;

import dev.fencing.process.Request;
import dev.fencing.process.RequestRunner;
import dev.fencing.report.BuildReport;
import dev.fencing.report.ModuleReport;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ReportFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.maven.execution.BuildSuccess;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.project.MavenProject;

/**
 * The report of a whole multi-module build, which replaces the root module's own. It is rewritten after every module,
 * because any module may be the last one to run. Results come only from this session, never from files.
 */
record AggregateReport(
        MavenSession session,
        MavenProject root,
        List<MavenProject> modules,
        String version,
        Log log,
        RequestRunner analysis) {

    private static final String STOPPED =
            "The build stopped early. Run mvn fencing:check to check all modules without compiling.";

    /** Returns the project in which Maven was started, if it has modules. {@code -pl} need not select it. */
    static Optional<MavenProject> root(MavenSession session) {
        return session.getAllProjects().stream()
                .filter(each -> each.getFile() != null && !each.getModules().isEmpty())
                .filter(each -> each.isExecutionRoot()
                        || Objects.equals(
                                each.getModel().getPomFile(),
                                session.getRequest().getPom()))
                .findFirst();
    }

    /** Returns the files that the root's POM or the command line configures. */
    ReportFiles outputs() {
        ModulePom pom = new ModulePom(root);
        return ProjectLayout.of(root, session)
                .outputs(name -> pom.first(name, session.getUserProperties()), ProjectLayout.SARIF, ProjectLayout.HTML);
    }

    /** Writes a module's own files and then the merged ones. An absolute path in an option makes them the same. */
    void add(MavenProject module, String execution, Request.WriteModuleReport own) {
        Path from = ProjectLayout.of(module, session).root();
        Path to = ProjectLayout.of(root, session).root();
        ModuleReport result =
                analysis.run(new Request.Summarise(own.key(), own.module(), module.getArtifactId(), from, to));
        synchronized (results()) {
            analysis.run(own);
            put(module, execution, result);
        }
    }

    void addFailure(MavenProject module, String execution, String reason) {
        synchronized (results()) {
            put(module, execution, ModuleReport.missing(module.getArtifactId(), ModuleReport.State.FAILED, reason));
        }
    }

    /** A {@link ModuleReport} by module and execution id. Modules can load that class separately. Also the lock. */
    private Map<String, Map<String, Object>> results() {
        return SessionState.of(session, "results " + version, HashMap::new);
    }

    private void put(MavenProject module, String execution, ModuleReport result) {
        if (results().isEmpty()) {
            SessionState.atEnd(session, this::finish);
        }
        results().computeIfAbsent(Reactor.name(module), name -> new TreeMap<>()).put(execution, result);
        write(merged());
    }

    /** Returns the summary. */
    private String write(BuildReport report) {
        Request<String> request = new Request.WriteBuildReport(report, outputs(), version);
        try {
            return analysis.run(request);
        } catch (ConfigurationException failed) {
            // If the process is lost, the build fails, and the previous report must not stay in place.
            return RequestRunner.inThisJvm().run(request);
        }
    }

    private void finish() {
        synchronized (results()) {
            try {
                BuildReport report = merged();

                // An aggregator that is not the parent is built last, so its clean phase deletes the files.
                String summary = write(report);
                log.info("Fencing, all modules: " + summary + ". Report: "
                        + outputs().html());
                if (report.modules().stream().map(ModuleReport::description).anyMatch(STOPPED::equals)) {
                    log.warn(STOPPED);
                }
            } catch (ConfigurationException unwritable) {
                log.error(unwritable.getMessage());
            }
        }
    }

    private BuildReport merged() {
        List<ModuleReport> reports = new ArrayList<>();
        for (MavenProject module : modules) {
            Map<String, Object> executions = results().get(Reactor.name(module));
            boolean configured = module.getPlugin(ModulePom.PLUGIN) != null;
            if (executions != null) {
                executions.values().forEach(result -> reports.add(ModuleReport.from(result)));
            } else if (configured || !module.getPackaging().equals("pom")) {
                reports.add(missing(module, configured));
            }
        }
        return new BuildReport(ProjectLayout.title(root), reports);
    }

    private ModuleReport missing(MavenProject module, boolean configured) {
        String reason;
        if (!session.getProjects().contains(module)) {
            reason = "It was not selected for this build.";
        } else if (!configured && !new ModulePom(module).isSkipped(session.getUserProperties())) {
            reason = "Its POM does not run the plugin.";
        } else if (session.getResult().getBuildSummary(module) instanceof BuildSuccess
                || new ModulePom(module).isSkipped(session.getUserProperties())) {
            reason = "The check was skipped.";
        } else {
            return ModuleReport.missing(module.getArtifactId(), ModuleReport.State.FAILED, STOPPED);
        }
        return ModuleReport.missing(module.getArtifactId(), ModuleReport.State.NOT_CHECKED, reason);
    }
}
