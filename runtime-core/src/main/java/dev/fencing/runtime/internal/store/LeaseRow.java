package dev.fencing.runtime.internal.store;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What the row of a name says about three independent facts: its last run, its minimum interval and its pause.
 * {@link StoredLease} encodes them. The times are by the database's clock.
 *
 * @param sinceDue the time since run_at: the start of the run, plus the minimum interval if the run has succeeded. An
 *     operator's run leaves the end of an interval there.
 * @param age the time since the first attempt began; if the row does not show that, the same as {@code sinceEnd}
 * @param sinceEnd the time since the last attempt failed or its lease expired; the same as {@code sinceDue} if the row
 *     does not show that
 * @param hasEnd whether the row shows it, as it does for every run that was to be resumed
 * @param pause the pause since the last claim, which may be over
 */
public record LeaseRow(
        State state,
        long epoch,
        WorkerColumn worker,
        Duration sinceDue,
        Duration age,
        Duration sinceEnd,
        boolean hasEnd,
        Optional<Pause> pause) {

    /** An operator's pause. The time since its end is negative while it lasts. */
    public record Pause(String reason, Duration sinceEnd) {}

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

    static final LeaseRow NONE = new LeaseRow(
            State.ABSENT,
            0,
            WorkerColumn.parse(""),
            Duration.ZERO,
            Duration.ZERO,
            Duration.ZERO,
            false,
            Optional.empty());

    /** Whether the run has begun, has not succeeded, and is no longer going on. */
    public boolean isUnfinished() {
        return state == State.EXPIRED || state == State.RELEASED || state == State.FAILED;
    }

    public boolean isPaused() {
        return pause.filter(last -> last.sinceEnd().isNegative()).isPresent();
    }

    /**
     * Whether an operator has stopped or paused the name since its last claim. Only an operator continues such a run.
     */
    public boolean isLeftToOperator() {
        return pause.isPresent() || worker.isOperators();
    }

    /** Whether no run is known. The name may have been paused before its first run, or without a reserved row. */
    public boolean showsNoRun() {
        return state == State.ABSENT || (state == State.RELEASED && pause.isPresent() && worker.equals(NONE.worker));
    }

    /** Whether the minimum interval of a success has not passed, whatever has become of an operator's run since. */
    public boolean isInInterval() {
        return sinceDue.isNegative()
                && (state == State.IN_INTERVAL || (state != State.POSTPONED && worker.keepsInterval()));
    }

    /** Whether a call that was refused has no work left to do. */
    public boolean isDone() {
        return !isPaused() && state != State.HELD && (state == State.SUCCEEDED || isInInterval());
    }

    /** Whether the due time is a real one, and not the record of a takeover. */
    public boolean hasDueTime() {
        return Instant.now().minus(sinceDue).isAfter(ExpiredClaims.RECORD_END);
    }

    LeaseRow held() {
        return new LeaseRow(State.HELD, epoch, worker, sinceDue, age, sinceEnd, hasEnd, pause);
    }

    /** Whether the run is unfinished, and has certainly not ended with an exception of its own. */
    public boolean isLost() {
        return state == State.EXPIRED
                || (state == State.RELEASED && worker.run().isPresent());
    }
}
