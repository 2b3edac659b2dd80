package dev.fencing.maven;

import dev.fencing.driver.BuildRun;
import dev.fencing.driver.ConfigurationException;
import dev.fencing.driver.FailOn;
import dev.fencing.driver.ModuleConfig;
import dev.fencing.driver.Outputs;
import dev.fencing.report.Report;
import dev.fencing.table.DeclarationException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.maven.plugin.MojoFailureException;

/**
 * Checks the whole build when the first module asks, and gives each module its part of the result when its turn comes.
 * A module therefore fails for its own findings before it is installed, and no verdict waits for a last module that may
 * never be built. Modules that will not ask are read but not judged, so that no finding is left to them.
 */
abstract class AbstractCheckMojo extends AbstractFencingMojo {

    /** Returns the least severe finding that fails the module. */
    abstract String failOn();

    @Override
    final void run(List<AbstractFencingMojo> goals) throws MojoFailureException {
        Map<String, BuildRun> runs = goals().isFromCommandLine()
                ? new HashMap<>()
                : SessionState.of(session(), AbstractCheckMojo.class, HashMap::new);
        if (goals().isFromCommandLine() && goals.size() > 1) {
            checkAll(goals, runs);
        } else {
            ((AbstractCheckMojo) goals.get(0)).check(runs);
        }
    }

    private static void checkAll(List<AbstractFencingMojo> goals, Map<String, BuildRun> runs)
            throws MojoFailureException {
        List<String> failures = new ArrayList<>();
        for (AbstractFencingMojo goal : goals) {
            try {
                ((AbstractCheckMojo) goal).check(runs);
            } catch (MojoFailureException | ConfigurationException | DeclarationException failed) {
                if (!(failed instanceof MojoFailureException) && goal.equals(goals.get(0))) {
                    // It is most likely the same in all modules.
                    throw new ConfigurationException(String.valueOf(failed.getMessage()));
                }
                failures.add(goal.project().getArtifactId() + ": " + failed.getMessage());
            }
        }
        if (!failures.isEmpty()) {
            throw new MojoFailureException(String.join("; ", failures));
        }
    }

    /** Writes the module's reports and those of the build, and fails if a finding reaches the threshold. */
    private void check(Map<String, BuildRun> runs) throws MojoFailureException {
        Optional<AggregateReport> aggregate = AggregateReport.root(session())
                .map(root -> new AggregateReport(session(), root, reactor().modules(), version(), getLog()));
        String execution = goals().execution().getExecutionId();
        FailOn threshold;
        Report report;
        try {
            threshold = FailOn.named(failOn());
            // A run that cannot fail promises nothing, so it may go on without a library.
            report = report(runs, threshold != FailOn.NEVER);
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

    private Report report(Map<String, BuildRun> runs, boolean complete) {
        ModuleConfig own = checkedModule(complete);
        BuildRun run;
        synchronized (runs) {
            run = runs.get(policy());
            if (run == null) {
                if (runs.isEmpty()) {
                    printUnchecked();
                }
                // A finding must not move to a module that is checked later, or by a lower standard.
                run = BuildRun.of(
                        build(own, other -> ((AbstractCheckMojo) other).policy().equals(policy())), moduleLog());
                runs.put(policy(), run);
                return run.report(own.name());
            }
        }
        if (run.has(own.name()) && (goals().isFromCommandLine() || run.isCurrent(own))) {
            return run.report(own.name());
        }
        getLog().debug("The module has changed since the build was checked, and is checked again.");
        return BuildRun.of(build(own, other -> false), moduleLog()).report(own.name());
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
