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
 * materialized CTE (7.8.3 "Common Table Expression Materialization"). A volatile function cannot bound an index scan
 * (38.7 "Function Volatility Categories"), so it is wrapped in a scalar subquery, which is evaluated once.
 */
final class PostgreSql implements Dialect {

    /**
     * See {@link JobStatements} for why the status is hidden from the planner. A shared epoch is taken only after the
     * row is locked; otherwise it could be older than the one that it replaces.
     */
    private static final String CLAIM_ONE = """
            WITH free AS MATERIALIZED (
                SELECT {id} AS job, CASE WHEN {status} = {claimed} THEN {epoch} END AS replaced
                  FROM {jobs}
                 WHERE {id} = ?
                   AND (CONCAT({status}, '') = {pending} AND {run_at} <= clock_timestamp()
                        OR CONCAT({status}, '') = {claimed} AND {lease} < clock_timestamp())
                   FOR NO KEY UPDATE SKIP LOCKED
            )
            UPDATE {jobs} AS j
               SET {status} = {claimed}, {worker} = ?, {epoch} = {next epoch},
                   {lease} = clock_timestamp() + ? * INTERVAL '1 microsecond'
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
     * The usual case in a busy queue: enough jobs are due after the cursor, where the index has no dead entries yet.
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
     * A sequence can fall behind the table after a restore, or with a CACHE, which lets sessions take values out of
     * order. An invalid cast then fails the claim. Its text depends on the row, so that the planner does not evaluate
     * it early.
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

    /** Uses the statement's start, or a paused worker's renewal that waited for a lock would get a whole new lease. */
    @Override
    public String later() {
        return "statement_timestamp() + ? * INTERVAL '1 microsecond'";
    }

    @Override
    public String scanTime() {
        return "(SELECT clock_timestamp())";
    }

    @Override
    public String shareLock() {
        return "FOR SHARE";
    }

    /** Unlike FOR UPDATE, this does not conflict with the lock that a foreign key takes. */
    @Override
    public String tryUpdateLock() {
        return "FOR NO KEY UPDATE SKIP LOCKED";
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
                            jobs.sql(numbered(CLAIM_ONE, nextEpoch, free)),
                            bindable(request.job().get().value()),
                            request.worker(),
                            request.leaseMicros());
        } catch (SQLException e) {
            boolean behind = e.getMessage() != null && e.getMessage().contains(BEHIND);
            throw behind ? EpochReset.isNeeded(jobs, e) : e;
        }
    }

    private static String numbered(String statement, String nextEpoch, String free) {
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
            parameters.addAll(filter); // once for lapsed jobs, once for due ones
        }
        parameters.addAll(List.of(request.worker(), request.leaseMicros()));
        String sql = jobs.sql(numbered(request.filter().applyTo(statement), nextEpoch, free), request.limit());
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
     * Finds BEFORE row triggers that can return NULL, BEFORE UPDATE triggers that can return OLD, and INSTEAD rules. A
     * trigger that also fires on deletes returns OLD for a legitimate reason.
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

    /** Manual, 24.2.2.4 "Nondeterministic Collations". */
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

    /** With a cache, sessions take values out of order (manual, "CREATE SEQUENCE", Notes). */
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

    @Override
    public Optional<String> forgetfulCommits() {
        return Optional.of(
                "SELECT name, setting FROM pg_settings WHERE name IN ('fsync', 'synchronous_commit') AND setting = 'off'");
    }

    /**
     * The EXCLUSIVE lock blocks this table's claims, which lock a row first (manual, 13.3.1). Claims of another table
     * may use the same sequence. The ALTER changes nothing, but unlike setval it blocks nextval until the transaction
     * ends.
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

    /** The driver would set the session's level, which PgBouncer may apply to another client. */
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
     * JDBC forbids {@code setReadOnly} during a transaction, which answers the common case without a round trip. A
     * pool's own setup or validation query can leave a transaction open too, but that one holds no locks.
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
