package dev.fencing.runtime.internal.takeover;

import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.store.ClaimMark;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.Optional;

/**
 * Marks, finds and ends the sessions of a claim on PostgreSQL, with advisory locks.
 *
 * <p>A fenced transaction takes two shared locks: the <em>job lock</em>, and an <em>epoch lock</em> whose key includes
 * the claim's epoch. A worker that takes the job over finds the transaction by them, and holds the job's <em>gate
 * lock</em> while it ends the session.
 */
final class PostgreSqlSessions implements Sessions {

    /**
     * The key of an advisory lock: a parameter, XORed with the job table's oid so that it differs between tables. The
     * database need not be included, because each has its own advisory locks.
     */
    private static final String KEY =
            "(CAST(? AS bigint) # (CAST(CAST(to_regclass('{jobs}') AS oid) AS bigint) << 32))";

    /**
     * Presents the epoch, and takes the job lock and the epoch lock. Both end with the transaction, so they are safe
     * behind PgBouncer. The job lock is first tried exclusively: if that fails, another transaction of the job is open,
     * and a lock timeout is set. OFFSET 0 keeps the planner from computing that lock's key again for each use.
     */
    private static final String MARK = """
            SELECT txid_current(), CAST(date_part('epoch', pg_postmaster_start_time()) * 1000 AS bigint),
                   CAST(date_part('epoch', now()) * 1000 AS bigint),
                   current_setting('transaction_isolation') IN ('repeatable read', 'serializable'),
                   set_config('fencing.epoch', CAST(? AS text), true),
                   CASE WHEN pg_try_advisory_lock(job) THEN CAST(pg_advisory_unlock(job) AS text)
                        WHEN current_setting('lock_timeout') = '0' THEN set_config('lock_timeout', ?, true) END,
                   pg_advisory_xact_lock_shared(job), pg_advisory_xact_lock_shared({key})
              FROM (SELECT {key} AS job OFFSET 0) AS mark
            """;

    /** Selects the other sessions that hold the job lock, and the epoch lock of the given epoch or an older one. */
    private static final String MARKED = """
            WITH held AS MATERIALIZED (
                SELECT pid, virtualtransaction, (CAST(classid AS bigint) << 32) | CAST(objid AS bigint) AS key
                  FROM pg_locks
                 WHERE locktype = 'advisory' AND objsubid = 1 AND granted AND pid <> pg_backend_pid()
                   AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
            )
            SELECT DISTINCT pid
              FROM held AS job JOIN held AS claim USING (pid, virtualtransaction)
             WHERE job.key = {key} AND claim.key # {key} BETWEEN 1 AND ?
             ORDER BY pid
            """;

    /**
     * Ends the sessions that {@link #MARKED} finds, unless the claim's lease is valid. CASE forces the order: take the
     * gate lock, check the lease, find the sessions. See {@link #PASS_GATE} for the purpose of that lock.
     */
    private static final String END_MARKED = """
            SELECT pid
              FROM unnest(CASE WHEN set_config('lock_timeout', '1s', true) IS NULL THEN NULL
                               WHEN pg_advisory_xact_lock({key}) IS NULL THEN NULL
                               WHEN NOT EXISTS (SELECT FROM {jobs}
                                                 WHERE {id} = ? AND {epoch} = ? AND {status} = {claimed}
                                                   AND {lease} >= clock_timestamp())
                               THEN ARRAY(%s) END) AS pid
             WHERE pg_terminate_backend(pid)
            """.formatted(MARKED);

    /**
     * Waits for the gate lock before a connection returns to its pool. Another worker may have found this session while
     * its transaction was open, and must not end it after the pool has lent it to someone else.
     */
    private static final String PASS_GATE = """
            SELECT set_config('lock_timeout', '2s', true), pg_advisory_lock_shared(gate), pg_advisory_unlock_shared(gate)
              FROM (SELECT {key} AS gate) AS mark
            """;

    private static final String ROW_LOCKER = """
            SELECT pid FROM pg_locks WHERE granted AND transactionid = (SELECT xmax FROM {jobs} WHERE {id} = ?)
            """;

    /**
     * Selects 1 if a transaction has committed, 0 if it was aborted, and NULL if that is unknown. After a crash or a
     * failover, the id of a transaction that never reached the log is reused. 'committed' is therefore trusted only if
     * the server's start time is unchanged, and its statistics have not been reset since, as crash recovery does.
     */
    private static final String OUTCOME = """
            SELECT CASE txid_status(?)
                   WHEN 'aborted' THEN 0
                   WHEN 'committed' THEN
                       CASE WHEN CAST(date_part('epoch', pg_postmaster_start_time()) * 1000 AS bigint) = ?
                             AND EXTRACT(EPOCH FROM pg_stat_get_bgwriter_stat_reset_time()) * 1000 < ? THEN 1 END
                   END
            """;

    @Override
    public Marked mark(Connection connection, ClaimMark claim, int lockWaitSeconds) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql(MARK, claim))) {
            long epochKey = claim.key("epoch") ^ claim.epoch();
            Jdbc.bind(statement, claim.epoch(), lockWaitSeconds + "s", epochKey, claim.key("job"));
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return new Transaction(
                        connection, claim, row.getLong(1), row.getLong(2), row.getLong(3), row.getBoolean(4));
            }
        }
    }

    @Override
    public boolean failsOnChangedRows(Connection connection, Marked transaction) {
        return transaction instanceof Transaction own && own.hasOneSnapshot();
    }

    @Override
    public List<Long> markedSessions(Connection connection, ClaimMark claim) throws SQLException {
        return Jdbc.numbers(connection, sql(MARKED, claim), claim.key("job"), claim.key("epoch"), claim.epoch());
    }

    @Override
    public List<Long> endSessions(Connection connection, ClaimMark claim) throws SQLException {
        Savepoint savepoint = connection.getAutoCommit() ? null : connection.setSavepoint();
        // Rolling back to the savepoint releases the gate lock at once, and keeps a permission error from aborting the
        // caller's transaction.
        Jdbc.Cleanup undo = savepoint == null ? () -> {} : () -> connection.rollback(savepoint);
        try (undo) {
            return Jdbc.numbers(
                    connection,
                    sql(END_MARKED, claim),
                    claim.key("gate"),
                    claim.job().value(),
                    claim.epoch(),
                    claim.key("job"),
                    claim.key("epoch"),
                    claim.epoch());
        }
    }

    @Override
    public boolean isWaiting(Connection connection, ClaimMark claim) throws SQLException {
        String sql = sql("SELECT 1 FROM pg_locks WHERE NOT granted AND pid IN (" + MARKED + ")", claim);
        return Jdbc.exists(connection, sql, claim.key("job"), claim.key("epoch"), claim.epoch());
    }

    @Override
    public List<Long> blockingSessions(Connection connection, ClaimMark claim) throws SQLException {
        List<Long> locker =
                Jdbc.numbers(connection, sql(ROW_LOCKER, claim), claim.job().value());
        return locker.isEmpty() ? markedSessions(connection, claim) : locker;
    }

    @Override
    public void signal(Connection connection, List<ClaimMark> claims) throws SQLException {
        String sql = "SELECT " + "pg_advisory_xact_lock({key}), ".repeat(claims.size()) + "pg_sleep(0.03)";
        Jdbc.exists(
                connection,
                sql(sql, claims.get(0)),
                claims.stream().map(PostgreSqlSessions::signalKey).toArray());
    }

    @Override
    public boolean isSignalled(Connection connection, ClaimMark claim) throws SQLException {
        return Jdbc.exists(
                connection, sql("SELECT 1 WHERE NOT pg_try_advisory_xact_lock_shared({key})", claim), signalKey(claim));
    }

    @Override
    public boolean recordsOutcomes() {
        return true;
    }

    private static long signalKey(ClaimMark claim) {
        return claim.key("signal " + claim.epoch());
    }

    private static String sql(String statement, ClaimMark claim) {
        return claim.jobs().sql(statement.replace("{key}", KEY));
    }

    private record Transaction(
            Connection connection,
            ClaimMark claim,
            long id,
            long serverStartMillis,
            long startMillis,
            boolean hasOneSnapshot)
            implements Marked {

        @Override
        public void remove(boolean mayBeStale) throws SQLException {
            if (mayBeStale && !connection.isClosed()) {
                Jdbc.exists(connection, sql(PASS_GATE, claim), claim.key("gate"));
                if (!connection.getAutoCommit()) {
                    connection.rollback();
                }
            }
        }

        @Override
        public Optional<Boolean> hasCommitted(Connection other) throws SQLException {
            return Jdbc.numbers(other, OUTCOME, id, serverStartMillis, startMillis).stream()
                    .findFirst()
                    .map(outcome -> outcome == 1);
        }
    }
}
