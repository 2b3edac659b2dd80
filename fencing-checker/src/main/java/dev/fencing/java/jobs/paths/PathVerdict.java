package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.execution.Start;

/** Decides whether one path may reach a write. That depends only on how the path begins, and on its {@link Reach}. */
public enum PathVerdict {
    ACCEPTED,
    /** Acceptable unless the entry point is a job, which is not known. */
    UNKNOWN,
    REJECTED;

    public static PathVerdict of(Reach reach, Start start) {
        PathVerdict verdict = reach.check() == Reach.Check.PROVED ? ACCEPTED : withoutCheck(reach, start);
        return reach.check() == Reach.Check.UNSEEN && verdict == REJECTED ? UNKNOWN : verdict;
    }

    private static PathVerdict withoutCheck(Reach reach, Start start) {
        if (reach.cover() == Reach.Cover.BACKGROUND
                && start != Start.CLAIMED
                && start != Start.UNPROXIED
                && start != Start.UNFENCED) {
            return ACCEPTED;
        }
        boolean hasEpochColumn = reach.table().hasEpochColumn();
        // A non-job writer ignores the epoch, so a job must not use one for a table that has an epoch column.
        boolean fenced = reach.onJobConnection() && !(reach.isCovered() && hasEpochColumn);
        return switch (start) {
            case JOB -> acceptedIf(fenced);
            // The transaction that is passed in may be one that Spring does not manage, and that a template ignores.
            case ASSUMED -> acceptedIf(fenced && reach.managed());
            case HANDLER -> acceptedIf(reach.staysWithCaller());
            case NON_JOB, REQUEST, EVENT -> acceptedIf(reach.isCovered());
            case SHUTDOWN -> acceptedIf(reach.isCovered() && hasEpochColumn);
            case UNKNOWN -> reach.isCovered() && !hasEpochColumn ? UNKNOWN : acceptedIf(reach.isCovered());
            case POSSIBLE -> UNKNOWN;
            case UNCALLED -> fenced && !hasEpochColumn ? UNKNOWN : REJECTED;
            case SCHEDULED, LISTENER, STEP, LOOP, CLAIMED, UNPROXIED, ESCAPED, UNFENCED -> REJECTED;
        };
    }

    private static PathVerdict acceptedIf(boolean accepted) {
        return accepted ? ACCEPTED : REJECTED;
    }
}
