package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * PostgreSQL, from version 12.
 *
 * <p>Only {@code clock_timestamp()} advances within a transaction (manual, 9.9.5 "Current Date/Time"). A locking
 * subquery with a LIMIT may be evaluated again and lock more rows than its limit, so the rows are selected in a
 * materialized CTE (7.8.3 "Common Table Expression Materialization"). A comparison with a volatile function cannot use
 * an index (38.7 "Function Volatility Categories"), so {@code clock_timestamp()} is wrapped in a scalar subquery, which
 * is evaluated once.
 */
final class PostgreSql implements Dialect {

    /**
     * Claims one job by id. CONCAT makes the planner use the primary key; {@link JobStatements} explains why. A shared
     * counter's next value is taken only after the row is locked. Otherwise a concurrent claim could store a greater
     * epoch first.
     */
    private static final String CLAIM_ONE = """
            WITH free AS MATERIALIZED (
                SELECT {id} AS job, CASE WHEN {status} = {claimed} THEN {epoch} END AS replaced
                  FROM {jobs}
                 WHERE {id} = ?
                   AND (CONCAT({status}, '') {unclaimed} AND {run_at} <= clock_timestamp()
                        OR CONCAT({status}, '') = {claimed} AND {lease} < clock_timestamp())
                   FOR NO KEY UPDATE SKIP LOCKED
            )
            UPDATE {jobs} AS j
               SET {status} = {claimed}, {worker} = ?, {epoch} = {next epoch},
                   {lease} = clock_timestamp() + ? * INTERVAL '1 microsecond'{start}
              FROM {free}
             WHERE j.{id} = free.job
            RETURNING j.{id}, j.{epoch}, free.replaced, CAST(NULL AS timestamptz), current_schema()
            """;

    private static final String CLAIM_DUE = """
            WITH {completion} lapsed AS MATERIALIZED (
                SELECT {id} AS job, {epoch} AS replaced
                  FROM {jobs}
                 WHERE {status} = {claimed} AND {lease} < (SELECT clock_timestamp()) {filter} {if completed}
                 ORDER BY {lease}
                 LIMIT {limit}
                   FOR NO KEY UPDATE SKIP LOCKED
            ), due AS MATERIALIZED (
                SELECT {id} AS job
                  FROM {jobs}
                 WHERE {status} = {pending} AND {run_at} <= (SELECT clock_timestamp()) {filter} {if completed}
                 ORDER BY {run_at}
                 LIMIT {limit}
                   FOR UPDATE SKIP LOCKED
            ), free AS MATERIALIZED (
                SELECT job, replaced FROM lapsed
                 UNION ALL
                SELECT job, NULL FROM due
                 LIMIT {limit}
            )
            UPDATE {jobs} AS j
               SET {status} = {claimed}, {worker} = ?, {epoch} = {next epoch},
                   {lease} = clock_timestamp() + ? * INTERVAL '1 microsecond'
              FROM {free}
             WHERE j.{id} = free.job
            RETURNING j.{id}, j.{epoch}, free.replaced, j.{run_at}, current_schema()
            """;

    /**
     * Claims pending jobs that are due at or after the {@link ClaimScanCursor}, which skips the dead index entries
     * before it. In a busy queue this usually finds enough jobs.
     */
    private static final String CLAIM_FROM_CURSOR = """
            WITH {completion} free AS MATERIALIZED (
                SELECT {id} AS job, CAST(NULL AS bigint) AS replaced
                  FROM {jobs}
                 WHERE {status} = {pending} AND {run_at} BETWEEN ? AND (SELECT clock_timestamp()) {filter} {if completed}
                 ORDER BY {run_at}
                 LIMIT {limit}
                   FOR UPDATE SKIP LOCKED
            )
            UPDATE {jobs} AS j
               SET {status} = {claimed}, {worker} = ?, {epoch} = {next epoch},
                   {lease} = clock_timestamp() + ? * INTERVAL '1 microsecond'
              FROM {free}
             WHERE j.{id} = free.job
            RETURNING j.{id}, j.{epoch}, free.replaced, j.{run_at}, current_schema()
            """;

    /** Completes a job within the claim statement, so that both share one commit. */
    private static final String COMPLETION = "completed AS (" + JobStatements.COMPLETE + " RETURNING {id}),";

    /**
     * The parts of a statement run in any order unless one depends on another (7.8.4 "Data-Modifying Statements in
     * WITH"). This condition makes the completion precede the locking of new jobs. A completion may wait for another
     * worker's locks, and would deadlock if it already held some of its own.
     */
    private static final String IF_COMPLETED = "AND EXISTS (SELECT FROM completed)";

    private static final String NEXT_PER_JOB = "j.{epoch} + 1";

    /**
     * The new epoch from a shared sequence. The claim must fail if that is not greater than the job's epoch, as after a
     * restore, or with a CACHE, which lets sessions take values out of order. An invalid cast raises the error. Its
     * text includes the row's epoch, so that the planner cannot evaluate it in advance.
     */
    private static final String NEXT_SHARED = """
            CASE WHEN free.drawn > j.{epoch} THEN free.drawn
                 ELSE CAST('{behind} ' || j.{epoch} AS bigint) END""";

    private static final String FREE_PER_JOB = "free";
    private static final String FREE_SHARED = "(SELECT job, replaced, nextval('{counter}') AS drawn FROM free) AS free";
    private static final String BEHIND = "the counter has fallen behind epoch";

    @Override
    public String now() {
        return "clock_timestamp()";
    }

    /**
     * Counts from the start of the statement. With {@code clock_timestamp()}, a renewal that has waited for a row lock
     * would grant a whole new lease to a worker that has been paused meanwhile.
     */
    @Override
    public String later() {
        return after("statement_timestamp()");
    }

    @Override
    public String after(String time) {
        return time + " + ? * INTERVAL '1 microsecond'";
    }

    @Override
    public String scanTime() {
        return "(SELECT clock_timestamp())";
    }

    @Override
    public String shareLock() {
        return "FOR SHARE";
    }

    /**
     * Unlike FOR UPDATE, this clause does not conflict with the lock that inserting a row with a foreign key to the job
     * takes.
     */
    @Override
    public String tryUpdateLock() {
        return "FOR NO KEY UPDATE SKIP LOCKED";
    }

    @Override
    public boolean commitsImplicitly() {
        return false;
    }

    /** The driver knows the flag of a read-only pool without a round trip. */
    @Override
    public boolean refusesWrites(Connection connection, boolean mayBeReadOnly) throws SQLException {
        return (mayBeReadOnly || connection.isReadOnly())
                && Jdbc.exists(connection, "SELECT 1 WHERE current_setting('transaction_read_only') = 'on'");
    }

    @Override
    public boolean claimsInOneStatement(JobTable jobs, ClaimRequest request) {
        return true;
    }

    @Override
    public List<ClaimedJob> claim(Connection connection, JobTable jobs, ClaimRequest request) throws SQLException {
        boolean isShared = jobs.sharedCounter().isPresent();
        String nextEpoch = isShared ? NEXT_SHARED : NEXT_PER_JOB;
        String free = isShared ? FREE_SHARED : FREE_PER_JOB;
        try {
            return request.job().isEmpty()
                    ? claimDue(connection, jobs, request, nextEpoch, free)
                    : Jdbc.claimed(
                            connection,
                            withClock(jobs.sql(withNextEpoch(request.applyTo(CLAIM_ONE), nextEpoch, free))),
                            bindable(request.job().get().value()),
                            request.worker(),
                            request.leaseMicros());
        } catch (SQLException e) {
            boolean isCounterBehind = e.getMessage() != null && e.getMessage().contains(BEHIND);
            throw isCounterBehind ? EpochReset.counterIsBehind(jobs, e) : e;
        }
    }

    private static String withNextEpoch(String statement, String nextEpoch, String free) {
        return statement
                .replace("{next epoch}", nextEpoch)
                .replace("{behind}", BEHIND)
                .replace("{free}", free);
    }

    private List<ClaimedJob> claimDue(
            Connection connection, JobTable jobs, ClaimRequest request, String nextEpoch, String free)
            throws SQLException {
        String statement = (request.scanStart().isPresent() ? CLAIM_FROM_CURSOR : CLAIM_DUE)
                .replace("{completion}", request.done().isPresent() ? COMPLETION : "")
                .replace("{if completed}", request.done().isPresent() ? IF_COMPLETED : "");
        List<Object> parameters = new ArrayList<>();
        request.done()
                .ifPresent(
                        done -> parameters.addAll(List.of(bindable(done.jobId().value()), done.epoch())));
        request.scanStart().map(this::bindable).ifPresent(parameters::add);
        List<Object> filter = parameters(request.filter());
        parameters.addAll(filter);
        if (request.scanStart().isEmpty()) {
            parameters.addAll(filter); // the filter appears twice: for expired jobs and for pending ones
        }
        parameters.addAll(List.of(request.worker(), request.leaseMicros()));
        String sql = jobs.sql(withNextEpoch(request.filter().applyTo(statement), nextEpoch, free), request.limit());
        return Jdbc.claimed(connection, sql, parameters.toArray());
    }

    @Override
    public boolean upsertCountsUnchangedRows() {
        return false;
    }

    @Override
    public boolean mayCountChangedRows() {
        return false;
    }

    @Override
    public String insertIfAbsent(String insert) {
        return insert + " ON CONFLICT DO NOTHING";
    }

    @Override
    public boolean isDuplicateKey(SQLException failure) {
        return false; // an error would abort the transaction, so insertIfAbsent avoids it
    }

    @Override
    public Object bindable(Object value) {
        return value instanceof Instant instant ? instant.atOffset(ZoneOffset.UTC) : value;
    }

    @Override
    public List<Object> parameters(JobFilter filter) {
        return filter.values().stream()
                .map(value -> value instanceof String text ? new Jdbc.Untyped(text) : bindable(value))
                .toList();
    }

    @Override
    public String createTemporaryTable() {
        return "CREATE TEMPORARY TABLE fencing_probe (id INT PRIMARY KEY, n INT)";
    }

    /**
     * Finds BEFORE row triggers that can return NULL, BEFORE UPDATE triggers that can return OLD, and INSTEAD rules.
     * Returning OLD is not reported for a trigger that also fires on DELETE, where it is the normal result.
     */
    @Override
    public Optional<String> swallowingTriggers() {
        return Optional.of("""
                WITH checked AS (SELECT CAST(? AS regclass) AS oid)
                SELECT t.tgname
                  FROM checked
                  JOIN pg_trigger t ON t.tgrelid = checked.oid
                  JOIN pg_proc p ON p.oid = t.tgfoid
                 WHERE NOT t.tgisinternal AND t.tgenabled <> 'D'
                   AND t.tgtype & 3 = 3
                   AND (p.prosrc ~* 'return\\s+null' OR t.tgtype & 24 = 16 AND p.prosrc ~* 'return\\s+old')
                 UNION ALL
                SELECT r.rulename
                  FROM checked
                  JOIN pg_rewrite r ON r.ev_class = checked.oid
                 WHERE r.is_instead AND r.ev_type IN ('2', '3', '4')
                """);
    }

    /** Finds a nondeterministic collation, the only kind that treats different strings as equal (manual, 24.2.2.4). */
    @Override
    public String mergingCollation() {
        return """
                SELECT c.collname
                  FROM pg_attribute a
                  JOIN pg_collation c ON c.oid = a.attcollation
                 WHERE a.attrelid = CAST(? AS regclass) AND a.attname = LOWER(?) AND NOT c.collisdeterministic
                """;
    }

    @Override
    public String counterColumn() {
        return "last_value";
    }

    /**
     * Finds a sequence that cycles, counts down, or has a cache, with which sessions take values out of order (manual,
     * "CREATE SEQUENCE", Notes).
     */
    @Override
    public Optional<String> unorderedCounter() {
        return Optional.of("""
                SELECT CASE WHEN seqcache > 1 THEN 'CACHE ' || seqcache
                            WHEN seqincrement < 1 THEN 'INCREMENT ' || seqincrement
                            ELSE 'CYCLE' END
                  FROM pg_sequence
                 WHERE seqrelid = CAST(? AS regclass) AND (seqcache > 1 OR seqincrement < 1 OR seqcycle)
                """);
    }

    /** PostgreSQL's version is a plain number. Its forks append to that, or describe themselves after it. */
    @Override
    public Optional<String> imitation() {
        return Optional.of("""
                SELECT v FROM (SELECT version() AS v) AS server
                 WHERE v !~ '^PostgreSQL [1-9][0-9]+([.][0-9]+|[a-z]+[0-9]*)[ ,]' OR v ~* 'greenplum|cloudberry'
                """);
    }

    @Override
    public Optional<String> roleThatCannotEndSessions() {
        return Optional.of("""
                SELECT current_user
                 WHERE NOT pg_has_role(session_user, 'USAGE') AND NOT pg_has_role('pg_signal_backend', 'USAGE')
                """);
    }

    @Override
    public Optional<String> forgetfulCommits() {
        return Optional.of(
                "SELECT name, setting FROM pg_settings WHERE name IN ('fsync', 'synchronous_commit') AND setting = 'off'");
    }

    /**
     * Blocks all claims before it moves the sequence. The table lock blocks this job table's claims, which begin by
     * locking a row (manual, 13.3.1). Another job table may use the same sequence, so an ALTER SEQUENCE that changes
     * nothing also blocks nextval until the transaction ends; setval alone would not.
     */
    @Override
    public long moveSharedCounter(Connection connection, JobTable jobs, long atLeast) throws SQLException {
        Jdbc.execute(connection, jobs.sql("LOCK TABLE {jobs} IN EXCLUSIVE MODE"));
        Jdbc.execute(connection, jobs.sql("ALTER SEQUENCE {counter} NO CYCLE"));
        String sql = jobs.sql("SELECT setval('{counter}', GREATEST(?, (SELECT last_value FROM {counter})))");
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setLong(1, atLeast);
            try (ResultSet rows = statement.executeQuery()) {
                rows.next();
                return rows.getLong(1);
            }
        }
    }

    /**
     * Sets the level for this transaction only. {@code setTransactionIsolation} would set it for the session, which
     * PgBouncer may pass on to another client.
     */
    @Override
    public Jdbc.Cleanup isolate(Connection connection, int level) throws SQLException {
        String name = switch (level) {
            case Connection.TRANSACTION_SERIALIZABLE -> "SERIALIZABLE";
            case Connection.TRANSACTION_REPEATABLE_READ -> "REPEATABLE READ";
            default -> "READ COMMITTED";
        };
        Jdbc.execute(connection, "SET TRANSACTION ISOLATION LEVEL " + name);
        return () -> {};
    }

    @Override
    public String presentEpoch() {
        return "SELECT set_config('fencing.epoch', CAST(? AS text), false)";
    }

    @Override
    public String withdrawEpoch() {
        return "SELECT set_config('fencing.epoch', '', false)";
    }

    @Override
    public Optional<String> presentEpochLocally() {
        return Optional.of("SELECT set_config('fencing.epoch', CAST(? AS text), true)");
    }

    /**
     * Tries {@code setReadOnly}, which JDBC forbids during a transaction, so the common case needs no round trip. If it
     * throws, the transaction counts only if it holds locks. One that was left open by the pool's setup or validation
     * query holds none.
     */
    @Override
    public boolean hasOpenTransaction(Connection connection) throws SQLException {
        try {
            connection.setReadOnly(connection.isReadOnly());
            return false;
        } catch (SQLException inTransaction) {
            return Jdbc.exists(
                    connection,
                    "SELECT 1 FROM pg_lock_status() WHERE pid = pg_backend_pid() AND locktype <> 'virtualxid'");
        }
    }

    @Override
    public Sessions sessions() {
        return new PostgreSqlSessions();
    }
}
