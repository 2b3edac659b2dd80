package dev.fencing.runtime.internal.job;

import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.store.LeaseRow;
import dev.fencing.runtime.internal.store.WorkerColumn;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** A job that this instance can start again, with the call of it that did not run, if there is one. */
record Standby(JobSpec spec, Timer timer, Optional<Call> call) {

    /**
     * A call that did not run.
     *
     * @param made the same moment as the time, by the monotonic clock
     * @param holder the worker because of which the call was skipped, if that is known
     * @param isMissed whether the call could not reach the database, and so has left no trace in the row
     * @param epoch the name's epoch when the database first answered a missed call again
     */
    record Call(Instant time, Deadline made, Optional<WorkerColumn> holder, boolean isMissed, OptionalLong epoch) {

        Duration age() {
            return made.remaining().negated();
        }

        /** Whether a missed call would run now, and no run has begun since it was made. */
        private boolean isOwed(LeaseRow row) {
            return isMissed
                    && row.pause()
                            .filter(pause -> pause.sinceEnd().compareTo(age()) < 0)
                            .isEmpty()
                    && (row.state() == LeaseRow.State.ABSENT
                            || ((row.isUnfinished() || row.state() == LeaseRow.State.SUCCEEDED)
                                    && row.sinceDue().compareTo(age()) > 0
                                    && epoch.orElse(row.epoch()) == row.epoch()));
        }

        /** Whether the row may still show the holder's run. It may have succeeded, and a repair have failed since. */
        private boolean isBehind(WorkerColumn worker) {
            // The run may have been reported or revoked since.
            return worker.attempt() > 1
                    || holder.map(seen -> seen.marked(worker.mark())
                                    .withTicket(worker.ticket())
                                    .equals(worker))
                            .orElse(true);
        }

        /** Returns this call as it stands after the row has been read. */
        Call after(LeaseRow row) {
            return new Call(
                    time, made, holder.or(() -> Optional.of(row.worker())), isOwed(row), OptionalLong.of(row.epoch()));
        }
    }

    /** Returns the call, unless it has stood by for as long as it may. */
    Optional<Call> openCall() {
        return call.filter(made -> made.age().compareTo(spec.ifHeld().limit()) <= 0);
    }

    /** Whether a call that could not reach the database is to be made now. */
    boolean isOwed(LeaseRow row) {
        return openCall().filter(made -> made.isOwed(row)).isPresent() && timer.state() != Timer.State.CANCELLED;
    }

    Recovery.Decision decide(LeaseRow row, boolean wasLastWorker) {
        boolean hasCall = openCall()
                .filter(made -> row.worker().isBegunBy(spec.owner()) || made.isBehind(row.worker()))
                .isPresent();
        Timer.State state = row.isUnfinished() ? timer.state() : Timer.State.ABSENT;
        return Recovery.decide(row, spec, new Recovery.Here(state, hasCall, wasLastWorker));
    }

    Standby with(Optional<Call> other) {
        return new Standby(spec, timer, other);
    }
}
