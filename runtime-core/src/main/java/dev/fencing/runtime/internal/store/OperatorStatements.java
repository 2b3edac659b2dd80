package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The statements by which an operator changes the row of a name. Each returns false if the row is locked, or no longer
 * has the epoch that was read. None changes the epoch.
 */
public record OperatorStatements(Dialect dialect, JobSchema jobs) {

    private static final String SAME_ROW = " WHERE {id} = ? AND {epoch} = ?";

    /** Another operator may have paused the name since its row was read. */
    private static final String SAME_WORKER = " AND COALESCE({worker}, '') = ?";

    private static final Duration LOCK_WAIT = Duration.ofMillis(500);

    /** A run that has succeeded meanwhile is left alone. */
    private static final String EXPIRE =
            "UPDATE {jobs} SET {worker} = ?, {lease} = {later}" + SAME_ROW + " AND {status} <> {done}";

    /**
     * Keeps the former due time, which may be the end of a minimum interval, in the lease column. MySQL assigns from
     * left to right, so that column comes first.
     */
    private static final String PAUSE = """
            UPDATE {jobs}
               SET {lease} = {kept}, {run_at} = CASE WHEN {kept} > {later} THEN {kept} ELSE {later} END,
                   {status} = {pending}, {worker} = ?""" + SAME_ROW + SAME_WORKER;

    /** The epoch is that of a purged name; see {@link Purge}. */
    private static final String CREATE = """
            INSERT INTO {jobs} ({id}, {status}, {run_at}, {epoch}, {worker}) VALUES (?, {pending}, {later}, ?, ?)""";

    private static final String END_PAUSE = "UPDATE {jobs} SET {status} = {former}, {run_at} = {due}, {lease} = NULL"
            + SAME_ROW + " AND {status} = {pending}";

    private static final String END_INTERVAL =
            "UPDATE {jobs} SET {run_at} = {now}" + SAME_ROW + SAME_WORKER + " AND {status} <> {claimed}";

    public boolean expire(Connection connection, JobId name, LeaseRow row, String worker) throws SQLException {
        return update(connection, name, EXPIRE, worker, -1000L, name.value(), row.epoch());
    }

    public boolean pause(Connection connection, JobId name, LeaseRow row, String worker, Instant until)
            throws SQLException {
        long time = ChronoUnit.MICROS.between(Instant.now(), until);
        if (row.state() == LeaseRow.State.ABSENT) {
            long floor =
                    Jdbc.numbers(connection, sql("SELECT {epoch} FROM {jobs} WHERE {id} = " + Purge.FLOOR)).stream()
                            .findFirst()
                            .orElse(0L);
            return dialect.insertIfAbsent(connection, sql(CREATE), name.value(), time, floor, worker);
        }
        String statement = PAUSE.replace("{kept}", row.worker().isPaused() ? "COALESCE({lease}, {now})" : "{run_at}");
        return update(connection, name, statement, time, time, worker, name.value(), row.epoch(), workerOf(row));
    }

    public boolean endPause(Connection connection, JobId name, LeaseRow row) throws SQLException {
        String statement = END_PAUSE
                .replace("{former}", row.hasSucceeded() ? "{done}" : "{pending}")
                .replace("{due}", row.hasSucceeded() ? "COALESCE({lease}, {now})" : "{now}");
        return update(connection, name, statement, name.value(), row.epoch());
    }

    public boolean endInterval(Connection connection, JobId name, LeaseRow row) throws SQLException {
        return update(connection, name, END_INTERVAL, name.value(), row.epoch(), workerOf(row));
    }

    /**
     * A running job locks its row for each commit, and may keep it locked for a whole transaction. This probes instead
     * of waiting, because a pool discards a connection on which a statement has timed out.
     */
    private boolean update(Connection connection, JobId name, String statement, Object... parameters)
            throws SQLException {
        String probe = sql("SELECT 1 FROM {jobs} WHERE {id} = ? ") + dialect.tryUpdateLock();
        for (Deadline end = Deadline.after(LOCK_WAIT); !end.hasPassed(); LockSupport.parkNanos(5_000_000)) {
            if (Jdbc.exists(connection, probe, name.value())) {
                return Jdbc.updateWithin(connection, 5, sql(statement), parameters) == 1;
            }
        }
        return false;
    }

    private static String workerOf(LeaseRow row) {
        return row.worker().text(Integer.MAX_VALUE);
    }

    private String sql(String statement) {
        return dialect.withClock(jobs.sql(statement));
    }
}
