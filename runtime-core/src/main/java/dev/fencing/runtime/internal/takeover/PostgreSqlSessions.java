package dev.fencing.runtime.internal.takeover;

import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.PostgreSqlDriver;
import dev.fencing.runtime.internal.store.ClaimMark;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongPredicate;

/**
 * Marks, finds and ends the sessions of a claim on PostgreSQL, with advisory locks.
 *
 * <p>A fenced transaction takes two shared locks: the <em>job lock</em>, and an <em>epoch lock</em> whose key includes
 * the claim's epoch. A worker that takes the job over finds the transaction by them, and holds the job's <em>gate
 * lock</em> while it ends the session. The unchecked mark is a third shared lock, whose key includes the epoch too.
 */
final class PostgreSqlSessions implements Sessions {

    private static final String UNCHECKED = "unchecked";

    /**
     * The key of an advisory lock: a parameter, XORed with the job table's oid so that it differs between tables. The
     * database need not be included, because each has its own advisory locks.
     */
    private static final String KEY = "(CAST(? AS bigint) # (CAST({oid} AS bigint) << 32))";

    private static final String OID = "CAST(to_regclass('{jobs}') AS oid)";

    /** {@code to_regclass} fails in a schema that the session's role may not use. Reading the catalogue is slower. */
    private static final String QUALIFIED_OID = """
            CASE WHEN {usage} THEN %s
                 ELSE (SELECT oid FROM pg_class WHERE relnamespace = to_regnamespace('{schema}') AND relname = '{table}')
            END""".formatted(OID);

    /** Whether the session's role may lock a row of the table whose oid is {@code jobs}, or there is no such table. */
    private static final String MAY_LOCK = """
            (jobs IS NULL
             OR {usage} AND has_any_column_privilege(jobs, 'SELECT') AND has_any_column_privilege(jobs, 'UPDATE'))""";

    /**
     * Presents the epoch, and takes the job lock and the epoch lock. Both end with the transaction, so they are safe
     * behind PgBouncer. The job lock is first tried exclusively: if that fails, another transaction of the job is open,
     * and a lock timeout is set. OFFSET 0 keeps the planner from computing that lock's key again for each use.
     */
    private static final String MARK = """
            SELECT CASE WHEN current_setting('transaction_read_only') = 'on' THEN txid_current_if_assigned()
                        ELSE txid_current() END,
                   CAST(date_part('epoch', pg_postmaster_start_time()) * 1000 AS bigint),
                   CAST(date_part('epoch', now()) * 1000 AS bigint),
                   current_setting('transaction_isolation'),
                   %s,
                   set_config('fencing.epoch', CAST(? AS text), true),
                   CASE WHEN pg_try_advisory_lock(job) THEN CAST(pg_advisory_unlock(job) AS text)
                        WHEN current_setting('lock_timeout') = '0' THEN set_config('lock_timeout', ?, true) END,
                   pg_advisory_xact_lock_shared(job), pg_advisory_xact_lock_shared(%2$s)
              FROM (SELECT jobs, %2$s AS job FROM (SELECT {oid} AS jobs OFFSET 0) AS found OFFSET 0) AS mark
            """.formatted(MAY_LOCK, KEY.replace("{oid}", "jobs"));

    /**
     * As {@link #MARK}, for the session and with the unchecked mark. A proxy such as PgBouncer gives the driver a
     * process id of its own, and may lend the session to other clients. No row is then selected, and no lock taken.
     */
    private static final String MARK_SESSION = """
            SELECT set_config('fencing.epoch', CAST(? AS text), false), pg_advisory_lock_shared({key}),
                   pg_advisory_lock_shared({key}), pg_advisory_lock_shared({key})
             WHERE pg_backend_pid() = ? AND {oid} IS NOT NULL
            """;

    /** Undoes {@link #MARK_SESSION}, and then does what {@link #PASS_GATE} does. */
    private static final String UNMARK_SESSION = """
            SELECT set_config('fencing.epoch', '', false), pg_advisory_unlock_shared({key}),
                   pg_advisory_unlock_shared({key}), pg_advisory_unlock_shared({key}),
                   set_config('lock_timeout', '2s', true), pg_advisory_xact_lock_shared({key})
            """;

    /**
     * Selects the session's role setting if the transaction can lock the job's row. If the current role may not, this
     * switches to the role in the parameters, provided that the session may.
     */
    private static final String REACH_ROW = """
            SELECT current_setting('role'),
                   CASE WHEN %s THEN true
                        WHEN NOT EXISTS (SELECT FROM pg_roles WHERE rolname = ? AND pg_has_role(session_user, oid, 'MEMBER'))
                        THEN false
                        ELSE set_config('role', ?, true) IS NOT NULL END
              FROM (SELECT {oid} AS jobs) AS found
             WHERE current_setting('transaction_read_only') = 'off'
            """.formatted(MAY_LOCK);

    /**
     * Selects the other sessions that hold the job lock, and the epoch lock or the unchecked mark of the given epoch or
     * an older one.
     */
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
    public Marked mark(Connection connection, ClaimMark claim, int lockWaitSeconds, int depth) throws SQLException {
        return markTransaction(connection, claim, lockWaitSeconds);
    }

    @Override
    public Optional<Unchecked> markSession(Connection connection, ClaimMark claim) throws SQLException {
        OptionalInt session = PostgreSqlDriver.processId(connection);
        long job = claim.key("job");
        long epoch = epochKey(claim, "epoch");
        long unchecked = epochKey(claim, UNCHECKED);
        if (session.isEmpty()
                || !Jdbc.exists(
                        connection,
                        sql(MARK_SESSION, claim),
                        claim.epoch(),
                        job,
                        epoch,
                        unchecked,
                        session.getAsInt())) {
            return Optional.empty();
        }
        return Optional.of(new Unchecked(
                session.getAsInt(),
                () -> Jdbc.exists(connection, sql(UNMARK_SESSION, claim), unchecked, epoch, job, claim.key("gate"))));
    }

    @Override
    public List<Long> uncheckedSessions(Connection connection, ClaimMark claim) throws SQLException {
        return Jdbc.numbers(connection, sql(MARKED, claim), claim.key("job"), claim.key(UNCHECKED), claim.epoch());
    }

    @Override
    public void endUnchecked(Connection connection, ClaimMark claim, LongPredicate filter) throws SQLException {
        // The statement that ends a session looks for its mark again, since the session may have been reused.
        String end =
                sql("SELECT pg_terminate_backend(pid) FROM unnest(ARRAY(" + MARKED + ")) AS pid WHERE pid = ?", claim);
        for (long session : uncheckedSessions(connection, claim)) {
            if (filter.test(session)) {
                Jdbc.Cleanup undo = savepoint(connection);
                try (undo) {
                    Jdbc.exists(connection, end, claim.key("job"), claim.key(UNCHECKED), claim.epoch(), session);
                }
            }
        }
    }

    @Override
    public List<Long> markedSessions(Connection connection, ClaimMark claim) throws SQLException {
        return Jdbc.numbers(connection, sql(MARKED, claim), claim.key("job"), claim.key("epoch"), claim.epoch());
    }

    @Override
    public List<Long> endSessions(Connection connection, ClaimMark claim, boolean ignoresLease) throws SQLException {
        Jdbc.Cleanup undo = savepoint(connection);
        try (undo) {
            return Jdbc.numbers(
                    connection,
                    sql(END_MARKED, claim),
                    claim.key("gate"),
                    claim.job().value(),
                    ignoresLease ? -1 : claim.epoch(),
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

    /**
     * Returns a step that rolls back to this point. That releases the gate lock at once, and keeps a permission error
     * from aborting the caller's transaction.
     */
    private static Jdbc.Cleanup savepoint(Connection connection) throws SQLException {
        Savepoint savepoint = connection.getAutoCommit() ? null : connection.setSavepoint();
        return savepoint == null ? () -> {} : () -> connection.rollback(savepoint);
    }

    private static Marked markTransaction(Connection connection, ClaimMark claim, int lockWaitSeconds)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql(MARK, claim))) {
            Jdbc.bind(statement, claim.epoch(), lockWaitSeconds + "s", epochKey(claim, "epoch"), claim.key("job"));
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return new Transaction(
                        connection,
                        claim,
                        lockWaitSeconds,
                        row.getLong(1),
                        row.getLong(2),
                        row.getLong(3),
                        row.getString(4),
                        row.getBoolean(5));
            }
        }
    }

    private static long epochKey(ClaimMark claim, String purpose) {
        return claim.key(purpose) ^ claim.epoch();
    }

    private static long signalKey(ClaimMark claim) {
        return claim.key("signal " + claim.epoch());
    }

    private static String sql(String statement, ClaimMark claim) {
        String name = claim.jobs().name();
        int dot = name.indexOf('.');
        String sql = statement.replace("{key}", KEY);
        if (dot < 0) {
            // The search path holds only schemas that the role may use.
            return claim.jobs().sql(sql.replace("{oid}", OID).replace("{usage}", "true"));
        }
        return claim.jobs()
                .sql(sql.replace("{oid}", QUALIFIED_OID)
                        .replace("{usage}", "has_schema_privilege(to_regnamespace('{schema}'), 'USAGE')")
                        .replace("{schema}", name.substring(0, dot))
                        .replace("{table}", name.substring(dot + 1).toLowerCase(Locale.ROOT)));
    }

    /** @param id 0 if the transaction is read-only and has written nothing */
    private record Transaction(
            Connection connection,
            ClaimMark claim,
            int lockWaitSeconds,
            long id,
            long serverStartMillis,
            long startMillis,
            String isolation,
            boolean mayLockRow)
            implements Marked {

        @Override
        public boolean failsOnChangedRows() {
            return isolation.equals("repeatable read") || locksPredicates();
        }

        @Override
        public boolean isReadOnly() {
            return id == 0;
        }

        @Override
        public boolean locksPredicates() {
            return isolation.equals("serializable");
        }

        @Override
        public Marked again() throws SQLException {
            return markTransaction(connection, claim, lockWaitSeconds);
        }

        @Override
        public Optional<Jdbc.Cleanup> reachRow(Optional<String> role) throws SQLException {
            try (PreparedStatement statement = connection.prepareStatement(sql(REACH_ROW, claim))) {
                Jdbc.bind(statement, role.orElse(""), role.orElse(""));
                try (ResultSet row = statement.executeQuery()) {
                    if (!row.next() || !row.getBoolean(2)) {
                        return Optional.empty();
                    }
                    // Deferred triggers run at the commit, and must see the application's role.
                    String original = row.getString(1);
                    return Optional.of(() -> Jdbc.exists(connection, "SELECT set_config('role', ?, true)", original));
                }
            }
        }

        @Override
        public boolean markUnchecked() throws SQLException {
            String lock = "SELECT pg_advisory_xact_lock_shared({key}) WHERE {oid} IS NOT NULL";
            return Jdbc.exists(connection, sql(lock, claim), epochKey(claim, UNCHECKED));
        }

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
            if (isReadOnly()) {
                return Optional.of(false);
            }
            return Jdbc.numbers(other, OUTCOME, id, serverStartMillis, startMillis).stream()
                    .findFirst()
                    .map(outcome -> outcome == 1);
        }
    }
}
