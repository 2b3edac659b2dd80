package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.internal.store.LeaseRow.State;
import dev.fencing.runtime.internal.store.WorkerColumn.Mark;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The columns behind a {@link LeaseRow}, and what each action of an operator makes of them. It reads no database.
 *
 * <p>Workers of every release must obey a pause, so it takes over the name's own row: the status is pending, the due
 * time is in the future, the worker is the reason, and the lease is the former due time. A reserved row keeps the
 * former status and worker, and has the end of the pause as its lease. It has the same due time as the name's row. That
 * shows that both belong to the same pause, and makes a purge treat them alike. A stored pause may lack one.
 *
 * @param kept the reserved row
 * @param now the database's time
 */
record StoredLease(Columns own, Optional<Columns> kept, long epoch, Instant now) {

    enum Status {
        PENDING,
        CLAIMED,
        DONE,
        FAILED
    }

    record Columns(Status status, String worker, Instant due, Optional<Instant> lease) {}

    /** Ignores a reserved row that an earlier pause has left. */
    StoredLease with(Optional<Columns> reserved) {
        return new StoredLease(own, reserved.filter(row -> row.due().equals(own.due())), epoch, now);
    }

    /** Whether the name has been paused since its last claim. The pause may be over. */
    boolean hasPause() {
        return own.status() != Status.CLAIMED
                && WorkerColumn.parse(own.worker()).isPaused();
    }

    LeaseRow decode() {
        Columns last = lastRun();
        WorkerColumn worker = WorkerColumn.parse(last.worker());
        Duration sinceDue = Duration.between(last.due(), now);
        Duration sinceEnd = Duration.between(last.lease().orElse(last.due()), now);
        boolean showsStart = !last.due().isBefore(ExpiredClaims.RECORD_END) && !sinceDue.isNegative();
        Duration age = showsStart
                ? sinceDue
                : worker.run()
                        .map(run -> Duration.between(run.firstStart(), Instant.now()))
                        .orElse(sinceEnd);
        Instant until =
                own.status() == Status.DONE ? now : kept.flatMap(Columns::lease).orElse(own.due());
        Optional<LeaseRow.Pause> pause = hasPause()
                ? Optional.of(new LeaseRow.Pause(
                        WorkerColumn.parse(own.worker()).printableName(), Duration.between(until, now)))
                : Optional.empty();
        return new LeaseRow(
                state(last),
                epoch,
                worker,
                sinceDue,
                age,
                sinceEnd,
                last.lease().isPresent(),
                pause);
    }

    /** Lets the lease expire, and marks the run so that nobody resumes it. */
    StoredLease stopped(String worker) {
        return alone(new Columns(own.status(), worker, own.due(), Optional.of(now.minusMillis(1))));
    }

    /** A claim that this replaces is the operator's own, which has stopped a run. */
    StoredLease paused(String reason, Duration length) {
        Columns last = lastRun();
        Instant until = now.plus(length);
        Instant due = Collections.max(List.of(until, last.due()));
        Mark mark = last.status() == Status.DONE || decode().isInInterval() ? Mark.PAUSED_AFTER_SUCCESS : Mark.PAUSED;
        // Without the time of its end, a released run in an interval would look postponed.
        boolean hasFailed = last.status() == Status.CLAIMED
                || (state(last) == State.RELEASED && last.due().isAfter(now));
        return new StoredLease(
                new Columns(Status.PENDING, WorkerColumn.ofPause(reason, mark), due, Optional.of(last.due())),
                Optional.of(new Columns(
                                hasFailed ? Status.FAILED : last.status(), last.worker(), due, Optional.of(until)))
                        .filter(any -> !decode().showsNoRun() || !due.equals(until)),
                epoch,
                now);
    }

    /** An unfinished run stays behind a pause that is over, so that no worker resumes it unasked. */
    StoredLease unpaused() {
        // A column without fractions of a second could round the current time up.
        return decode().isUnfinished()
                ? paused(
                        WorkerColumn.parse(own.worker()).name(),
                        Duration.between(now, now.truncatedTo(ChronoUnit.SECONDS)))
                : withoutPause();
    }

    StoredLease withoutPause() {
        return alone(lastRun());
    }

    private StoredLease alone(Columns row) {
        return new StoredLease(row, Optional.empty(), epoch, now);
    }

    /** Returns the name's row as it would be without a pause. */
    private Columns lastRun() {
        if (!hasPause()) {
            return own;
        }
        boolean isDone = WorkerColumn.parse(own.worker()).mark() == Mark.PAUSED_AFTER_SUCCESS;
        return new Columns(
                kept.map(Columns::status).orElse(isDone ? Status.DONE : Status.PENDING),
                kept.map(Columns::worker).orElse(""),
                own.lease().orElse(own.status() == Status.DONE ? own.due() : now.truncatedTo(ChronoUnit.SECONDS)),
                Optional.empty());
    }

    private State state(Columns row) {
        boolean isDue = !row.due().isAfter(now);
        boolean keepsInterval = WorkerColumn.parse(row.worker()).keepsInterval();
        return switch (row.status()) {
            case CLAIMED -> row.lease().filter(now::isAfter).isPresent() ? State.EXPIRED : State.HELD;
            case DONE -> isDue ? State.SUCCEEDED : State.IN_INTERVAL;
            case FAILED -> isDue || keepsInterval ? State.FAILED : State.POSTPONED;
            case PENDING -> isDue || (keepsInterval && row.lease().isPresent()) ? State.RELEASED : State.POSTPONED;
        };
    }
}
