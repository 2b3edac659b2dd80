package dev.fencing.runtime.internal.store;

import java.time.Duration;

/**
 * What the row of a name says about its last run. The times are by the database's clock.
 *
 * @param sinceDue the time since run_at: the start of the run, plus the minimum interval if the run has succeeded
 * @param age the time since the first attempt began; if the row does not show that, the same as {@code sinceEnd}
 * @param sinceEnd the time since the last attempt failed or its lease expired; the same as {@code sinceDue} if the row
 *     does not show that
 * @param hasEnd whether the row shows it, as it does for every run that was to be resumed
 */
public record LeaseRow(
        State state,
        long epoch,
        WorkerColumn worker,
        Duration sinceDue,
        Duration age,
        Duration sinceEnd,
        boolean hasEnd) {

    public enum State {
        /** The name has no row: it has never been used, or has been purged. */
        ABSENT,
        /** It is free, and its last run succeeded. */
        SUCCEEDED,
        /** Its last run succeeded, and the minimum interval has not passed. */
        IN_INTERVAL,
        /** Its last run has asked to be retried later. */
        POSTPONED,
        HELD,
        /** Its worker has died, paused past the lease, or stopped the run to shut down. */
        EXPIRED,
        /** It was released or rescued. A run that was not to be resumed is also released when it throws. */
        RELEASED,
        FAILED
    }

    static final LeaseRow NONE =
            new LeaseRow(State.ABSENT, 0, WorkerColumn.parse(""), Duration.ZERO, Duration.ZERO, Duration.ZERO, false);

    /** Whether the run has begun, has not succeeded, and is no longer going on. */
    public boolean isUnfinished() {
        return state == State.EXPIRED || state == State.RELEASED || state == State.FAILED;
    }

    public boolean isPaused() {
        return state == State.POSTPONED && worker.isPaused();
    }

    /** Whether the last run has succeeded, which a pause does not change. */
    public boolean hasSucceeded() {
        return state == State.SUCCEEDED
                || state == State.IN_INTERVAL
                || worker.mark() == WorkerColumn.Mark.PAUSED_AFTER_SUCCESS;
    }

    /** Whether the run is unfinished, and has certainly not ended with an exception of its own. */
    public boolean isLost() {
        return state == State.EXPIRED
                || (state == State.RELEASED && worker.run().isPresent());
    }
}
