package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.execution.Start;
import java.util.List;

/**
 * A shortest path from where it begins to the step at which it is reported.
 *
 * @param foreign whether it begins in another module, and enters this one at its first step
 */
public record ReportedPath(Start start, PathVerdict verdict, boolean foreign, List<PathStep> steps) {

    /** Creates a route that is reported where it begins. */
    public ReportedPath(PathStep step, Start start, PathVerdict verdict, boolean foreign) {
        this(start, verdict, foreign, List.of(step));
    }

    public PathStep first() {
        return steps.get(0);
    }

    /** Returns the step at which it is reported. */
    public PathStep step() {
        return steps.get(steps.size() - 1);
    }

    public boolean isMoved() {
        return steps.size() > 1;
    }

    /** Whether a known job begins it that has no lease. */
    public boolean lacksLease() {
        return start == Start.SCHEDULED || start == Start.LISTENER || start == Start.STEP || start == Start.LOOP;
    }
}
