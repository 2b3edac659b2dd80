package dev.fencing.java.reporting.fixes;

import dev.fencing.finding.Fix;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.UnclearInjection;
import dev.fencing.java.program.calls.CallGraph;
import java.util.List;

/** Says how a write on another pool gets the job's. */
record PoolAdvice(CallGraph graph) {

    private static final String USE_POOL =
            "In a job, use the application's own DataSource, and take each connection inside the job.";

    Fix fix(List<PathStep> chain) {
        return Fix.of(UnclearInjection.on(graph, chain)
                .map(each -> problem(each) + " " + action(each))
                .orElse(USE_POOL));
    }

    private static String problem(UnclearInjection injection) {
        return switch (injection.cause()) {
            case CANDIDATE -> "Spring may inject " + injection.other() + ", which may be on another pool.";
            case BELOW_BOOTS ->
                "Boot builds its " + injection.type() + " on " + injection.other() + ", which may be on another pool.";
            case XML ->
                "The application has several pools, and XML may declare this " + injection.type() + " on any of them.";
            case UNDECLARED -> "No bean of the sources fits " + injection.other() + ", so it may be on another pool.";
        };
    }

    /** A qualifier on a parameter works with any style of injection, whereas Lombok may drop that of a field. */
    private static String action(UnclearInjection injection) {
        return injection
                .ofJob()
                .map(name -> "Inject the job's bean alone, as the constructor parameter @Qualifier(\"" + name + "\") "
                        + injection.type() + ".")
                .orElse(USE_POOL);
    }
}
