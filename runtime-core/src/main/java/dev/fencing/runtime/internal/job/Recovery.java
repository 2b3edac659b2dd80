package dev.fencing.runtime.internal.job;

import dev.fencing.runtime.internal.store.LeaseRow;
import dev.fencing.runtime.internal.store.WorkerColumn;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Decides whether a run may be resumed here and now. It reads no clock and no database, and changes nothing. */
public final class Recovery {

    public enum Decision {
        /** No run is open. */
        NOTHING,
        /** Decide again later. */
        WAIT,
        RESUME,
        // The remaining decisions are reported.
        OUT_OF_ATTEMPTS,
        TOO_OLD,
        THREW,
        NOT_SCHEDULED,
        NOT_ITS_RUN
    }

    /**
     * What this instance has to offer.
     *
     * @param hasCall whether a call of the job was skipped because of this run, and still stands by
     * @param wasLastWorker whether this instance made the last attempt
     */
    public record Here(Timer.State timer, boolean hasCall, boolean wasLastWorker) {}

    private static final Duration LONGEST_UNIT = Duration.ofMinutes(1);
    private static final int LAST_LONGER_PAUSE = 4;

    private Recovery() {}

    public static Decision decide(LeaseRow row, JobSpec job, Here here) {
        if (!row.isUnfinished() || row.isLeftToOperator()) {
            return row.state() == LeaseRow.State.HELD ? Decision.WAIT : Decision.NOTHING;
        }
        int attempt = row.worker().attempt();
        Duration unit = unit(job.lease());
        Duration pause = pauseAfter(attempt, job.lease());
        // By then, any instance that may resume the run has done so.
        Duration patience = pause.plus(unit.multipliedBy(2));
        boolean hasCall = here.hasCall()
                && (!row.isInInterval() || row.worker().isBegunBy(job.owner()))
                && here.timer() != Timer.State.CANCELLED;
        if (!hasCall && !row.worker().isBegunBy(job.owner())) {
            return after(patience, row, Decision.NOT_ITS_RUN);
        }
        if (!mayRepeat(row, job)) {
            // An aspect may be about to retry the call.
            return after(unit, row, Decision.THREW);
        }
        if (attempt >= job.ifHeld().maxAttempts()) {
            return Decision.OUT_OF_ATTEMPTS;
        }
        if (!hasCall && row.age().compareTo(job.ifHeld().limit()) > 0) {
            return Decision.TOO_OLD;
        }
        if (!hasCall && here.timer() != Timer.State.ACTIVE) {
            boolean mayFireLater = here.timer() == Timer.State.STARTING || here.timer() == Timer.State.NOT_YET;
            return mayFireLater ? Decision.WAIT : after(patience, row, Decision.NOT_SCHEDULED);
        }
        // The fault may lie with the last worker, so the others go first.
        return after(here.wasLastWorker() ? pause.plus(unit) : pause, row, Decision.RESUME);
    }

    /** A run that may have thrown is repeated only if neither this job nor the claim of that run has ruled that out. */
    static boolean mayRepeat(LeaseRow row, JobSpec job) {
        return row.isLost()
                || (job.repeatsFailures()
                        && row.worker()
                                .run()
                                .filter(run -> run.owner().isSameJob(job.owner()))
                                .map(WorkerColumn.Run::repeatsFailures)
                                .orElse(true));
    }

    /**
     * With the default lease, the pauses are 0, 1.5, 3 and then 6 minutes: long enough for a restart, a failover or a
     * deployment to end.
     */
    static Duration pauseAfter(int attempt, Duration lease) {
        return attempt <= 1
                ? Duration.ZERO
                : unit(lease).multipliedBy(3L << (Math.min(attempt, LAST_LONGER_PAUSE) - 2));
    }

    private static Duration unit(Duration lease) {
        return Collections.min(List.of(lease, LONGEST_UNIT));
    }

    private static Decision after(Duration time, LeaseRow row, Decision decision) {
        return time.isZero() || row.sinceEnd().compareTo(time) >= 0 ? decision : Decision.WAIT;
    }
}
