package dev.fencing.maven;

import dev.fencing.process.ModuleVerdict;
import dev.fencing.process.Request;
import dev.fencing.process.RequestRunner;
import dev.fencing.run.check.GeneratedSources;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FailOn;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ReportFiles;
import dev.fencing.sql.tables.DeclarationException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;

/**
 * Checks the whole build when the first module asks, and gives each module its part of the result when its turn comes.
 * A module therefore fails for its own findings before it is installed, and no verdict waits for a last module that may
 * never be built. The modules that will not ask are judged too, and a {@code ModuleSelection} hands their findings
 * over. Only Kotlin code, which must be compiled first, {@linkplain WaitingChecks delays} a module's verdict.
 */
abstract class AbstractCheckMojo extends AbstractAnalysisMojo {

    /**
     * What the modules of one Maven run share. It is also their lock.
     *
     * @param id tells it from those of other class loaders, which use the same process
     * @param runs the keys under which the latest check for each execution and policy is kept
     * @param reported the modules that have had their result
     * @param generated the generated sources of those modules, by module
     */
    private record Shared(
            int id, Set<String> runs, Set<MavenProject> reported, Map<String, GeneratedSources> generated) {
        Shared(MavenSession session) {
            this(
                    SessionState.of(session, "checks", AtomicInteger::new).incrementAndGet(),
                    new HashSet<>(),
                    new HashSet<>(),
                    new LinkedHashMap<>());
        }
    }

    @Override
    final void run(List<AbstractFencingMojo> goals) throws MojoFailureException {
        Shared shared = goals().isFromCommandLine()
                ? new Shared(session())
                : SessionState.of(session(), Shared.class, () -> new Shared(session()));
        if (!goals().isFromCommandLine()) {
            checkInTurn(shared);
        } else if (goals.size() > 1) {
            checkAll(goals, shared);
        } else {
            ((AbstractCheckMojo) goals.get(0)).check(shared);
        }
    }

    private void checkInTurn(Shared shared) throws MojoFailureException {
        WaitingChecks earlier = new WaitingChecks(goals(), module -> ((AbstractCheckMojo) in(module)).makeUp(shared));
        if (earlier.postpone(project(), () -> failure(shared))) {
            getLog().info("This module is checked when all Kotlin modules have been compiled.");
            // The result replaces this entry. Without it, a build that stops would leave the previous report in place.
            aggregate()
                    .ifPresent(all -> all.addFailure(
                            project(),
                            goals().execution().getExecutionId(),
                            "The build stopped before all its Kotlin code was compiled."));
            return;
        }
        List<String> failed = earlier.run();
        check(shared);
        if (!failed.isEmpty()) {
            throw new MojoFailureException("The check of an earlier module has failed: " + String.join(", ", failed));
        }
    }

    private Optional<String> makeUp(Shared shared) {
        if (isSkipped()) {
            return Optional.empty();
        }
        moduleLog()
                .accept(
                        "Maven has not run the goal in this module, as when a build cache restores it. Checking it now.");
        return failure(shared);
    }

    /** Checks the module under the heading of another one, and returns why it fails. */
    private Optional<String> failure(Shared shared) {
        try {
            check(shared);
            return Optional.empty();
        } catch (MojoFailureException | ConfigurationException | DeclarationException failed) {
            return Optional.of(String.valueOf(failed.getMessage()));
        }
    }

    private static void checkAll(List<AbstractFencingMojo> goals, Shared shared) throws MojoFailureException {
        Map<String, List<String>> failures = new LinkedHashMap<>();
        for (AbstractFencingMojo goal : goals) {
            try {
                ((AbstractCheckMojo) goal).check(shared);
            } catch (MojoFailureException | ConfigurationException | DeclarationException failed) {
                if (!(failed instanceof MojoFailureException) && goal.equals(goals.get(0))) {
                    // It is most likely the same in all modules.
                    throw new ConfigurationException(String.valueOf(failed.getMessage()));
                }
                failures.computeIfAbsent(String.valueOf(failed.getMessage()), message -> new ArrayList<>())
                        .add(goal.project().getArtifactId());
            }
        }
        if (!failures.isEmpty()) {
            throw new MojoFailureException(failures.entrySet().stream()
                    .map(each -> String.join(", ", each.getValue()) + ": " + each.getKey())
                    .collect(Collectors.joining("; ")));
        }
    }

    /** Writes the module's reports and those of the build, and fails if a finding reaches the threshold. */
    private void check(Shared shared) throws MojoFailureException {
        Optional<AggregateReport> aggregate = aggregate();
        String execution = goals().execution().getExecutionId();
        String key = shared.id() + " " + execution + " " + policy();
        ModuleVerdict verdict;
        ReportFiles own;
        // Another module must not replace the kept check before this one's reports are written.
        synchronized (shared) {
            try {
                verdict = verdict(shared, key, FailOn.named(failOn()));
            } catch (ConfigurationException | DeclarationException wrong) {
                aggregate.ifPresent(all -> all.addFailure(project(), execution, String.valueOf(wrong.getMessage())));
                throw wrong;
            }
            own = outputs(ProjectLayout.SARIF, ProjectLayout.HTML);
            Request.WriteModuleReport write = new Request.WriteModuleReport(
                    key, Reactor.name(project()), own, ProjectLayout.title(project()), version());
            aggregate.ifPresentOrElse(
                    all -> all.add(project(), execution, write),
                    () -> analysis().run(write));
        }
        if (aggregate.isEmpty()) {
            publish(verdict, own);
            return;
        }
        print(verdict);
        // The path of the merged report is printed once, at the end of the build.
        if (verdict.failure().isPresent()) {
            throw new MojoFailureException(verdict.failure().get());
        }
    }

    private Optional<AggregateReport> aggregate() {
        return AggregateReport.root(session())
                .map(root ->
                        new AggregateReport(session(), root, reactor().modules(), version(), getLog(), analysis()));
    }

    private ModuleVerdict verdict(Shared shared, String key, FailOn threshold) {
        // A run that cannot fail promises nothing, so it may go on without a library.
        ModuleConfig own = checkedModule(threshold != FailOn.NEVER);
        RequestRunner analysis = analysis();
        if (shared.runs().isEmpty()) {
            printUnchecked();
        }
        if (!shared.runs().contains(key)
                || !analysis.run(new Request.HasResult(key, own, !goals().isFromCommandLine()))) {
            getLog().debug("Analysing this module and those that are still to come.");
            // A module that has had its turn, or is checked by a lower standard, cannot report for this one.
            List<ModuleConfig> modules = withOthers(
                    List.of(own),
                    other -> !shared.reported().contains(other.project())
                            && ((AbstractCheckMojo) other).policy().equals(policy()));
            boolean anyFails = analysis.run(new Request.Check(key, modules, threshold), moduleLog());
            shared.runs().add(key);
            if (anyFails) {
                // If this module were saved as green, the next build could restore all modules and check none.
                session().getUserProperties().setProperty("maven.build.cache.skipSave", "true");
            }
        }
        shared.reported().add(project());
        // Single modules may be empty, but not the whole build. In the life cycle, later modules may still change.
        if (!allowsEmpty() && project().getModules().isEmpty() && goals().isFromCommandLine()) {
            analysis.run(new Request.RequireSomething(key));
        }
        ModuleVerdict verdict = analysis.run(new Request.GetVerdict(key, own.name(), threshold));
        if (!allowsEmpty() && verdict.lacksTables()) {
            // Only a module with pom packaging gets here in the life cycle. A later one may still generate a table.
            if (reactor().modules().size() == 1) {
                analysis.run(new Request.RequireSomething(key));
            } else if (project().getPackaging().equals("pom")) {
                getLog().warn("No table is declared for " + project().getArtifactId()
                        + ", so its SQL is not checked. Declare one in fencing.tables, or set fencing.allowEmpty.");
            }
        }
        if (project().getFile() != null) {
            analysis.run(new Request.CheckOutput(key, own)).ifPresent(getLog()::warn);
            if (shared.generated().isEmpty()) {
                SessionState.atEnd(
                        session(),
                        () -> warnOfGenerated(List.copyOf(shared.generated().values())));
            }
            shared.generated()
                    .put(
                            own.name(),
                            analysis.run(
                                    new Request.ListGenerated(key, own, new ModulePom(project()).generatedRoots())));
        }
        return verdict;
    }

    /** It runs at the end, so that one analysis serves all modules. */
    private void warnOfGenerated(List<GeneratedSources> all) {
        if (session().getResult().hasExceptions()
                || all.stream().allMatch(each -> each.files().isEmpty())) {
            return;
        }
        try {
            List<ModuleConfig> modules =
                    withOthers(all.stream().map(GeneratedSources::module).toList(), other -> false);
            analysis()
                    .run(new Request.CheckGenerated(all, modules), getLog()::info)
                    .ifPresent(getLog()::warn);
        } catch (ConfigurationException | DeclarationException wrong) {
            getLog().warn("Generated sources are not checked: " + wrong.getMessage());
        }
    }

    /** Modules are judged together if this is the same for them. */
    private String policy() {
        return goals().execution().getGoal() + " " + goals().execution().getLifecyclePhase() + " " + failOn();
    }

    private void printUnchecked() {
        Unchecked.print(
                reactor().modules(),
                session().getProjects(),
                module -> goals().isFromCommandLine()
                        || ModuleGoals.isBoundIn(module)
                        || new ModulePom(module).isSkipped(session().getUserProperties()),
                searchesModules(),
                getLog());
    }
}
