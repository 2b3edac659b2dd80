package dev.fencing.runtime.internal.standby;

import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.LastRun;
import dev.fencing.runtime.internal.store.NameRows;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * A call that could not reach the database, and so has left no trace in the row.
 *
 * @param time when it was made
 * @param epoch the name's epoch when the database first answered again
 */
record MissedCall(Deadline time, OptionalLong epoch) {

    Duration age() {
        return time.remaining().negated();
    }

    /** Whether the call would run now, and no run has begun since it was made. */
    boolean isOwed(LastRun run) {
        if (run.state() == NameRows.State.ABSENT) {
            return true;
        }
        return (run.isUnfinished() || run.state() == NameRows.State.SUCCEEDED)
                && run.sinceDue().compareTo(age()) > 0
                && epoch.orElse(run.epoch()) == run.epoch();
    }

    /** Counts the minimum interval from the call, so that a late run does not cancel the next one. */
    ClaimRequest backdate(ClaimRequest request) {
        Duration rest = request.name().orElseThrow().minInterval().minus(age());
        return request.on(
                new ClaimRequest.NameTerms(rest.isNegative() ? Duration.ZERO : rest, true, OptionalLong.empty()),
                request.worker());
    }
}
