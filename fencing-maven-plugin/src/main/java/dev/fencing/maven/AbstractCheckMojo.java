package dev.fencing.maven;

import dev.fencing.driver.BuildRun;
import dev.fencing.driver.ConfigurationException;
import dev.fencing.driver.FailOn;
import dev.fencing.driver.GeneratedSources;
import dev.fencing.driver.ModuleConfig;
import dev.fencing.driver.Outputs;
import dev.fencing.report.Report;
import dev.fencing.table.DeclarationException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;

/**
 * Checks the whole build when the first module asks, and gives each module its part of the result when its turn comes.
 * A module therefore fails for its own findings before it is installed, and no verdict waits for a last module that may
 * never be built. The modules that will not ask are judged too, and a {@code Selection} hands their findings over. Only
 * Kotlin code, which must be compiled first, {@linkplain WaitingChecks delays} a module's verdict.
 */
abstract class AbstractCheckMojo extends AbstractFencingMojo {

    /**
     * What the modules of one Maven run share. It is also their lock.
     *
     * @param runs the latest analysis for each execution and policy
     * @param reported the modules that have had their result
     * @param generated the generated sources of those modules, by module
     */
    private record Shared(
            Map<String, BuildRun> runs, Set<MavenProject> reported, Map<String, GeneratedSources> generated) {
        Shared() {
            this(new HashMap<>(), new HashSet<>(), new LinkedHashMap<>());
        }
    }

    @Override
    final void run(List<AbstractFencingMojo> goals) throws MojoFailureException {
        Shared shared =
                goals().isFromCommandLine() ? new Shared() : SessionState.of(session(), Shared.class, Shared::new);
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
        FailOn threshold;
        Report report;
        try {
            threshold = FailOn.named(failOn());
            // A run that cannot fail promises nothing, so it may go on without a library.
            report = report(shared, threshold != FailOn.NEVER);
        } catch (ConfigurationException | DeclarationException wrong) {
            aggregate.ifPresent(all -> all.addFailure(project(), execution, String.valueOf(wrong.getMessage())));
            throw wrong;
        }
        Outputs own = outputs(ProjectLayout.SARIF, ProjectLayout.HTML);
        if (aggregate.isEmpty()) {
            publish(report, threshold, own);
            return;
        }
        aggregate.get().add(project(), execution, report, own);
        print(report, threshold.fails(report));
        // The path of the merged report is printed once, at the end of the build.
        if (threshold.fails(report)) {
            throw new MojoFailureException(threshold.verdict(report));
        }
    }

    private Optional<AggregateReport> aggregate() {
        return AggregateReport.root(session())
                .map(root -> new AggregateReport(session(), root, reactor().modules(), version(), getLog()));
    }

    private Report report(Shared shared, boolean complete) {
        ModuleConfig own = checkedModule(complete);
        String key = goals().execution().getExecutionId() + " " + policy();
        synchronized (shared) {
            if (shared.runs().isEmpty()) {
                printUnchecked();
            }
            BuildRun run = shared.runs().get(key);
            if (run == null || !(goals().isFromCommandLine() ? run.has(own.name()) : run.isCurrent(own))) {
                getLog().debug("Analysing this module and those that are still to come.");
                // A module that has had its turn, or is checked by a lower standard, cannot report for this one.
                run = BuildRun.of(
                        withOthers(
                                List.of(own),
                                other -> !shared.reported().contains(other.project())
                                        && ((AbstractCheckMojo) other).policy().equals(policy())),
                        moduleLog());
                shared.runs().put(key, run);
                if (run.anyFails(FailOn.named(failOn()))) {
                    // If this module were saved as green, the next build could restore all modules and check none.
                    session().getUserProperties().setProperty("maven.build.cache.skipSave", "true");
                }
            }
            shared.reported().add(project());
            // Single modules may be empty, but not the whole build. In the life cycle, later modules may still change.
            if (!allowsEmpty() && project().getModules().isEmpty() && goals().isFromCommandLine()) {
                run.requireSomething();
            }
            Report report = run.report(own.name());
            if (!allowsEmpty()
                    && report.coverage().tables().isEmpty()
                    && report.coverage().analysedAny()) {
                // Only a module with pom packaging gets here in the life cycle. A later one may still generate a table.
                if (reactor().modules().size() == 1) {
                    run.requireSomething();
                } else if (project().getPackaging().equals("pom")) {
                    getLog().warn("No table is declared for " + project().getArtifactId()
                            + ", so its SQL is not checked. Declare one in fencing.tables, or set fencing.allowEmpty.");
                }
            }
            if (project().getFile() != null) {
                if (shared.generated().isEmpty()) {
                    SessionState.atEnd(
                            session(),
                            () -> warnOfGenerated(List.copyOf(shared.generated().values())));
                }
                shared.generated()
                        .put(own.name(), GeneratedSources.of(own, new ModulePom(project()).generatedRoots(), report));
            }
            return report;
        }
    }

    /** It runs at the end, so that one analysis serves all modules. */
    private void warnOfGenerated(List<GeneratedSources> all) {
        if (!session().getResult().hasExceptions()) {
            GeneratedSources.warning(
                            all,
                            () -> withOthers(
                                    all.stream().map(GeneratedSources::module).toList(), other -> false),
                            getLog()::info)
                    .ifPresent(getLog()::warn);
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
