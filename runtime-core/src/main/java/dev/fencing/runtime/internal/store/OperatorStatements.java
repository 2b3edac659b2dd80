package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.store.StoredLease.Columns;
import dev.fencing.runtime.internal.store.StoredLease.Status;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Writes an operator's changes to a {@link StoredLease}. Each returns false if the row is locked, or is no longer in a
 * state that allows the change. None changes the epoch.
 */
public final class OperatorStatements {

    private static final Duration LOCK_WAIT = Duration.ofMillis(500);
    private static final Duration IDLE_LIMIT = Duration.ofSeconds(5);
    private static final String REQUEST = "request";

    /** How long a purge spares the request for a run that is waiting for its scheduler. */
    private static final Duration REQUEST_LIFE = Duration.ofDays(7);

    /** Times are relative to the due time, so that no zone matters. MySQL assigns from left to right. */
    private static final String WRITE =
            "UPDATE {jobs} SET {lease} = %s, {run_at} = {after}({run_at}), {status} = {%s}, {worker} = ? WHERE {id} = ?";

    /** The epoch is that of a purged name; see {@link Purge}. */
    private static final String CREATE =
            "INSERT INTO {jobs} ({id}, {status}, {run_at}, {epoch}, {worker}) VALUES (?, {pending}, {later}, ?, ?)";

    private static final String RESERVE =
            "INSERT INTO {jobs} ({id}, {status}, {run_at}, {epoch}) VALUES (?, {done}, {later}, 0)";

    private final Dialect dialect;
    private final JobSchema jobs;
    private final NameRows rows;

    public OperatorStatements(Dialect dialect, JobSchema jobs) {
        this.dialect = dialect;
        this.jobs = jobs;
        this.rows = new NameRows(dialect, jobs);
    }

    /** A run that has succeeded meanwhile is left alone. */
    public boolean expire(Connection connection, JobId name, LeaseRow seen, String worker) throws SQLException {
        return change(
                connection,
                name,
                row -> row.epoch() == seen.epoch()
                        && row.pause().isEmpty()
                        && (row.isUnfinished() || row.state() == LeaseRow.State.HELD),
                stored -> stored.stopped(worker));
    }

    public boolean pause(Connection connection, JobId name, LeaseRow seen, String reason, Instant until)
            throws SQLException {
        if (seen.state() != LeaseRow.State.ABSENT) {
            return change(
                    connection,
                    name,
                    row -> row.epoch() == seen.epoch(),
                    stored -> stored.paused(
                            reason, Duration.between(Instant.now(), until).truncatedTo(ChronoUnit.MICROS)));
        }
        List<Long> floor = Jdbc.numbers(connection, sql("SELECT {epoch} FROM {jobs} WHERE {id} = " + Purge.FLOOR));
        return dialect.insertIfAbsent(
                connection,
                sql(CREATE),
                name.value(),
                micros(Instant.now(), until),
                floor.isEmpty() ? 0L : floor.get(0),
                WorkerColumn.ofPause(reason, WorkerColumn.Mark.PAUSED));
    }

    public boolean endPause(Connection connection, JobId name) throws SQLException {
        return change(connection, name, LeaseRow::isPaused, StoredLease::unpaused);
    }

    /** Removes a pause that is over. During a minimum interval, a claim could not tell it from one that lasts. */
    public boolean forgetPause(Connection connection, JobId name) throws SQLException {
        return change(connection, name, row -> !row.isPaused(), StoredLease::withoutPause);
    }

    /** Records that a run is waiting for a scheduler, so that a stop on any instance can withdraw it. */
    public boolean request(Connection connection, JobId name) throws SQLException {
        Object id = rows.reserved(REQUEST, name).value();
        long life = TimeUnit.MICROSECONDS.convert(REQUEST_LIFE);
        return Jdbc.update(
                                connection,
                                sql("UPDATE {jobs} SET {run_at} = {later}, {worker} = NULL WHERE {id} = ?"),
                                life,
                                id)
                        > 0
                || dialect.insertIfAbsent(connection, sql(RESERVE), id, life);
    }

    /** Removes the record of {@link #request}, and returns whether there was one. */
    public boolean takeRequest(Connection connection, JobId name) throws SQLException {
        JobId id = rows.reserved(REQUEST, name);
        boolean isTaken = Jdbc.update(
                        connection,
                        sql("UPDATE {jobs} SET {worker} = 'taken' WHERE {id} = ? AND {worker} IS NULL"),
                        id.value())
                > 0;
        deleteUnused(connection, id);
        return isTaken;
    }

    /**
     * A running job locks its row for each commit, and may keep it locked for a whole transaction. This probes instead
     * of waiting, because a pool discards a connection on which a statement has timed out.
     */
    private boolean change(
            Connection connection, JobId name, Predicate<LeaseRow> isAllowed, UnaryOperator<StoredLease> action)
            throws SQLException {
        String lock = sql("SELECT {id}, {epoch} FROM {jobs} WHERE {id} = ? ") + dialect.tryUpdateLock();
        for (Deadline end = Deadline.after(LOCK_WAIT); !end.hasPassed(); LockSupport.parkNanos(5_000_000)) {
            try {
                Optional<Boolean> isChanged = OwnWork.inShortTransaction(connection, dialect, IDLE_LIMIT, own -> {
                    List<ClaimedJob> locked = ClaimedJob.query(own, lock, name.value());
                    return locked.isEmpty()
                            ? Optional.empty()
                            : Optional.of(apply(own, locked.get(0).job(), isAllowed, action));
                });
                if (isChanged.isPresent()) {
                    deleteUnused(connection, rows.reserved(NameRows.PAUSE, name));
                    return isChanged.get();
                }
            } catch (SQLException e) {
                // A renewal can cause a conflict on a cluster, or above READ COMMITTED.
                if (!Failures.isRolledBack(e)) {
                    throw e;
                }
            }
        }
        return false;
    }

    private boolean apply(
            Connection connection, JobId name, Predicate<LeaseRow> isAllowed, UnaryOperator<StoredLease> action)
            throws SQLException {
        StoredLease before = rows.stored(connection, name).orElseThrow();
        if (!isAllowed.test(before.decode())) {
            return false;
        }
        StoredLease after = action.apply(before);
        write(connection, name, after.own());
        JobId reserved = rows.reserved(NameRows.PAUSE, name);
        if (after.kept().isPresent()) {
            dialect.insertIfAbsent(connection, sql(RESERVE), reserved.value(), 0L);
            write(connection, reserved, after.kept().get());
        } else if (before.kept().isPresent()) {
            write(connection, reserved, new Columns(Status.DONE, "taken", before.now(), Optional.empty()));
        }
        return true;
    }

    private void write(Connection connection, JobId id, Columns next) throws SQLException {
        Instant due = rows.stored(connection, id).orElseThrow().own().due();
        List<Object> values = new ArrayList<>(List.of(micros(due, next.due()), next.worker(), id.value()));
        next.lease().ifPresent(end -> values.add(0, micros(due, end)));
        String statement = WRITE.formatted(
                next.lease().isPresent() ? "{after}({run_at})" : "NULL",
                next.status().name().toLowerCase(Locale.ROOT));
        Jdbc.update(connection, sql(statement), values.toArray());
    }

    /** A reserved row is first marked as taken, because only a purge may require the privilege to delete. */
    private void deleteUnused(Connection connection, JobId reserved) throws SQLException {
        try {
            Jdbc.update(
                    connection,
                    sql("DELETE FROM {jobs} WHERE {id} = ? AND {worker} = 'taken' AND {lease} IS NULL"),
                    reserved.value());
        } catch (SQLException e) {
            if (!Failures.isDenied(e)) {
                throw e;
            }
        }
    }

    private static long micros(Instant from, Instant to) {
        return TimeUnit.MICROSECONDS.convert(Duration.between(from, to));
    }

    private String sql(String statement) {
        return dialect.withClock(jobs.sql(statement));
    }
}
