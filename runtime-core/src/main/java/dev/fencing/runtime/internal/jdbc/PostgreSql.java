package dev.fencing.runtime.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * PostgreSQL, from version 12.
 *
 * <p>Only {@code clock_timestamp()} advances within a transaction (manual, 9.9.5 "Current Date/Time"). A comparison
 * with a volatile function cannot use an index (38.7 "Function Volatility Categories"), so {@code clock_timestamp()} is
 * wrapped in a scalar subquery, which is evaluated once.
 */
public final class PostgreSql implements Dialect {

    private static final Set<Trait> TRAITS = EnumSet.of(
            Trait.TRANSACTIONAL_SETTINGS,
            Trait.TRANSACTIONAL_MARKS,
            Trait.REPORTS_TRANSACTION_STATE,
            Trait.REPORTS_WRITES,
            Trait.SNAPSHOT_AT_FIRST_QUERY,
            Trait.PIPELINES,
            Trait.REFUSES_OUTDATED_PLANS,
            Trait.READ_ONLY_FLAG_NEEDS_TRANSACTION,
            Trait.TRANSACTIONAL_TABLE_LOCKS,
            Trait.MAINTENANCE_OUTSIDE_TRANSACTIONS,
            Trait.STANDARD_COMMENTS);

    @Override
    public boolean has(Trait trait) {
        return TRAITS.contains(trait);
    }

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
    public String schemaAndRole() {
        return "SELECT CAST(relnamespace AS regnamespace), current_user FROM pg_class WHERE oid = to_regclass('{jobs}')";
    }

    /** The start time has microseconds. The system identifier would not do, because copies of one image share it. */
    @Override
    public Server server(Connection connection) throws SQLException {
        List<String> row = Jdbc.texts(connection, """
                SELECT current_database(), CAST(date_part('epoch', pg_postmaster_start_time()) * 1000000 AS bigint),
                       CAST(pg_is_in_recovery() AS int)
                """);
        return new Server(row.get(0), row.get(1), row.get(2).equals("1"));
    }

    /** An older driver reports the name in the URL, which may be a pooler's alias. */
    @Override
    public String database(Connection connection) throws SQLException {
        return Jdbc.texts(connection, "SELECT current_database()").get(0);
    }

    /** A pooler gives the driver a process id of its own. */
    @Override
    public boolean isBehindPooler(Connection connection) throws SQLException {
        OptionalInt process = PostgreSqlDriver.processId(connection);
        return process.isPresent()
                && Jdbc.exists(connection, "SELECT 1 WHERE pg_backend_pid() <> ?", process.getAsInt());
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
    public CommitMode commitMode(Connection connection) throws SQLException {
        if (!connection.getAutoCommit()) {
            return CommitMode.MANUAL;
        }
        return hasBegun(connection) ? CommitMode.BEGUN_BY_SQL : CommitMode.AUTO_COMMIT;
    }

    /**
     * Tries {@code setReadOnly}, which JDBC forbids during a transaction. The server reports its state with every
     * answer, so this takes no round trip.
     */
    @Override
    public boolean hasBegun(Connection connection) throws SQLException {
        boolean isReadOnly = connection.isReadOnly();
        try {
            connection.setReadOnly(isReadOnly);
            return false;
        } catch (SQLException inTransaction) {
            return true;
        }
    }

    /**
     * Only a volatile function can write, but one in SQL or a procedural language can call a volatile one whatever it
     * declares. The numbers are the fixed ids of {@code pg_catalog}, and of the languages {@code internal} and C.
     */
    @Override
    public String writingFunctions() {
        return """
                SELECT proname FROM pg_proc
                 WHERE proname IN ({names}) AND (provolatile = 'v' OR pronamespace <> 11 AND prolang NOT IN (12, 13))
                """;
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
    public String createTemporaryTable() {
        return "CREATE TEMPORARY TABLE fencing_probe (id INT PRIMARY KEY, n INT)";
    }

    /**
     * Finds BEFORE row triggers that can return NULL, BEFORE UPDATE triggers that can return OLD, and INSTEAD rules.
     * Returning OLD is not reported for a trigger that also fires on DELETE, where it is the normal result. The
     * observing guards of earlier releases share one function between their triggers, and swallow nothing.
     */
    @Override
    public Optional<String> swallowingTriggers() {
        return Optional.of("""
                WITH checked AS (SELECT CAST(? AS regclass) AS oid)
                SELECT t.tgname
                  FROM checked
                  JOIN pg_trigger t ON t.tgrelid = checked.oid
                  JOIN pg_proc p ON p.oid = t.tgfoid
                 WHERE NOT t.tgisinternal AND t.tgenabled <> 'D' AND strpos(t.tgname, 'zz_fencing_guard_') <> 1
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

    /** A transaction that was left open by the pool's setup or validation query holds no locks, and does not count. */
    @Override
    public boolean hasOpenTransaction(Connection connection) throws SQLException {
        return hasBegun(connection)
                && Jdbc.exists(
                        connection,
                        "SELECT 1 FROM pg_lock_status() WHERE pid = pg_backend_pid() AND locktype <> 'virtualxid'");
    }

    @Override
    public Jdbc.Cleanup limitIdleTime(Connection connection, int seconds) throws SQLException {
        if (!connection.getAutoCommit()) {
            Jdbc.execute(connection, "SET LOCAL idle_in_transaction_session_timeout = '" + seconds + "s'");
        }
        return () -> {};
    }

    @Override
    public Optional<String> missingLeaseIndex(Connection connection, JobSchema jobs) throws SQLException {
        String query = """
                SELECT 1
                  FROM pg_index i JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = ANY (i.indkey)
                 WHERE i.indrelid = CAST(? AS regclass) AND i.indisvalid AND a.attname = LOWER(?)
                """;
        return Jdbc.exists(connection, query, jobs.name(), jobs.leaseColumn())
                ? Optional.empty()
                : Optional.of(jobs.sql("CREATE INDEX CONCURRENTLY " + jobs.leaseIndex()
                        + " ON {jobs} ({lease}) WHERE {status} = {claimed}"));
    }
}
