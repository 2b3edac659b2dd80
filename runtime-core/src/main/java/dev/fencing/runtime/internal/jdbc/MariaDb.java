package dev.fencing.runtime.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/**
 * MariaDB, from version 10.6, and MySQL, from version 8.0.
 *
 * <p>{@code CURRENT_TIMESTAMP(6)} is the time at which the statement began (MariaDB, "NOW"). {@code SYSDATE} is more
 * recent, but a comparison with it cannot use an index.
 */
public final class MariaDb implements Dialect {

    private static final Set<Trait> TRAITS = EnumSet.of(
            Trait.IMPLICIT_COMMITS,
            Trait.WRITES_ACROSS_DATABASES,
            Trait.STREAMS_IN_AUTO_COMMIT,
            Trait.SETS_SEVERAL_VARIABLES,
            Trait.SET_EVALUATES,
            Trait.DIAGNOSTICS);

    private static final String ACTIVE_TRANSACTION = "25001";
    private static final int NO_SUCH_SAVEPOINT = 1305;

    /**
     * Sets the time zone for one statement on MariaDB; {@link #UTC_ON_MYSQL} does so on MySQL 8.0.17 and later. Both
     * are added to a statement, since each server treats the other's syntax as a comment.
     */
    private static final String UTC_ON_MARIADB = "/*M! SET STATEMENT time_zone = '+00:00' FOR */ ";

    private static final String UTC_ON_MYSQL = " /*+ SET_VAR(time_zone = '+00:00') */";

    private static final String DATETIME_COLUMNS = """
            SELECT 1
              FROM information_schema.columns
             WHERE table_schema = COALESCE(NULLIF(?, ''), DATABASE()) AND table_name = ?
               AND column_name IN (?, ?) AND data_type = 'datetime'
            """;

    private static final String IS_CLUSTER = """
            SHOW VARIABLES WHERE Variable_name = 'wsrep_on' AND Value = 'ON'
                              OR Variable_name = 'group_replication_single_primary_mode' AND Value = 'OFF'
            """;

    private static final String SERVER_ID =
            "SHOW VARIABLES WHERE Variable_name IN ('server_uuid', 'server_id', 'hostname', 'port', 'datadir')";

    private static final String GALERA_ID = "SHOW STATUS WHERE Variable_name = 'wsrep_cluster_state_uuid'";
    private static final String GROUP_ID = "SHOW VARIABLES WHERE Variable_name = 'group_replication_group_name'";

    private static final String TIME_STEP = """
            SELECT CAST(POW(10, 6 - COALESCE(MIN(datetime_precision), 0)) AS SIGNED)
              FROM information_schema.columns
             WHERE table_schema = COALESCE(NULLIF(?, ''), DATABASE()) AND table_name = ? AND column_name = ?
            """;

    private final OptionalLong clusterStep;
    private final boolean usesUtc;

    /**
     * Whether MariaDB's {@code innodb_snapshot_isolation} is on, as it is by default in newer releases. Locking a row
     * that has changed since the transaction's snapshot then fails.
     */
    private final boolean hasSnapshotIsolation;

    public MariaDb(boolean usesUtc, boolean hasSnapshotIsolation, OptionalLong clusterStep) {
        this.clusterStep = clusterStep;
        this.hasSnapshotIsolation = hasSnapshotIsolation;
        this.usesUtc = usesUtc;
    }

    /**
     * Looks up the column types and the server's settings. Statements run in UTC unless the lease or due time is a
     * DATETIME column: those hold the session's local time, so UTC would shift every stored lease.
     */
    @Override
    public Dialect forTable(Connection connection, JobSchema jobs) throws SQLException {
        String name = Identifier.unquoted(jobs.name());
        int dot = name.indexOf('.');
        String schema = name.substring(0, Math.max(0, dot));
        String table = name.substring(dot + 1);
        return new MariaDb(
                !Jdbc.exists(connection, DATETIME_COLUMNS, schema, table, jobs.leaseColumn(), jobs.runAtColumn()),
                Jdbc.exists(
                        connection,
                        "SHOW VARIABLES WHERE Variable_name = 'innodb_snapshot_isolation' AND Value = 'ON'"),
                Jdbc.exists(connection, IS_CLUSTER)
                        ? OptionalLong.of(Jdbc.numbers(connection, TIME_STEP, schema, table, jobs.runAtColumn())
                                .get(0))
                        : OptionalLong.empty());
    }

    @Override
    public OptionalLong clusterStep() {
        return clusterStep;
    }

    @Override
    public boolean hasSharedRowLocks() {
        return clusterStep.isEmpty();
    }

    /** The lowest bit of the setting makes reads wait. */
    @Override
    public Optional<String> unsynchronisedReads() {
        return Optional.of("""
                SHOW VARIABLES WHERE Variable_name = 'wsrep_on' AND Value = 'ON'
                                  OR Variable_name = 'wsrep_sync_wait' AND Value REGEXP '[02468]$'
                """);
    }

    /**
     * Also makes a statement that reads the clock run in UTC, without changing the session's time zone. The server adds
     * and compares TIMESTAMP values in local time, which skips or repeats an hour when daylight saving time starts or
     * ends.
     */
    @Override
    public String withClock(String statement) {
        String sql = Dialect.super.withClock(statement);
        if (!usesUtc || sql.equals(statement)) {
            return sql;
        }
        int verbEnd = sql.indexOf(' ');
        return UTC_ON_MARIADB + sql.substring(0, verbEnd) + UTC_ON_MYSQL + sql.substring(verbEnd);
    }

    @Override
    public boolean has(Trait trait) {
        return TRAITS.contains(trait);
    }

    @Override
    public String now() {
        return "CURRENT_TIMESTAMP(6)";
    }

    @Override
    public String after(String time) {
        return time + " + INTERVAL ? MICROSECOND";
    }

    @Override
    public String scanTime() {
        return now();
    }

    @Override
    public String schemaAndRole() {
        return "SELECT CONCAT('`', IFNULL(DATABASE(), ''), '`'), NULL";
    }

    /** The nodes of a cluster are one server here, since each of them accepts the job's writes. */
    @Override
    public Server server(Connection connection) throws SQLException {
        List<String> row = Jdbc.texts(connection, "SELECT DATABASE(), @@read_only OR @@innodb_read_only");
        List<String> instance = new ArrayList<>(Jdbc.texts(connection, clusterStep.isEmpty() ? SERVER_ID : GALERA_ID));
        if (clusterStep.isPresent()) {
            instance.addAll(Jdbc.texts(connection, GROUP_ID));
        }
        return new Server(row.get(0), instance.toString(), row.get(1).equals("1"));
    }

    @Override
    public String shareLock() {
        return "LOCK IN SHARE MODE";
    }

    /** Only MariaDB has {@code @@in_transaction}, but both servers forget a savepoint outside a transaction. */
    @Override
    public CommitMode commitMode(Connection connection) throws SQLException {
        if (Jdbc.numbers(connection, "SELECT @@autocommit + 0").contains(0L)) {
            return CommitMode.MANUAL;
        }
        Jdbc.execute(connection, "SAVEPOINT fencing_probe");
        try {
            Jdbc.execute(connection, "RELEASE SAVEPOINT fencing_probe");
            return CommitMode.BEGUN_BY_SQL;
        } catch (SQLException e) {
            if (e.getErrorCode() == NO_SUCH_SAVEPOINT) {
                return CommitMode.AUTO_COMMIT;
            }
            throw e;
        }
    }

    @Override
    public String writingFunctions() {
        return """
                SELECT LOWER(routine_name) FROM information_schema.routines
                 WHERE routine_type = 'FUNCTION' AND routine_name IN ({names})
                """;
    }

    /** {@code ON DUPLICATE KEY UPDATE} counts 1 for an unchanged row ("INSERT ON DUPLICATE KEY UPDATE"). */
    @Override
    public boolean upsertCountsUnchangedRows() {
        return true;
    }

    @Override
    public boolean mayCountChangedRows() {
        return true;
    }

    /**
     * Leaves the insert unchanged; the caller catches the duplicate key error. INSERT IGNORE would also truncate a key
     * that is too long, which could then match another job's.
     */
    @Override
    public String insertIfAbsent(String insert) {
        return insert;
    }

    @Override
    public boolean isDuplicateKey(SQLException failure) {
        return failure.getErrorCode() == 1062;
    }

    @Override
    public Object bindable(Object value) {
        if (value instanceof Instant instant) {
            return Timestamp.from(instant);
        }
        return value instanceof UUID uuid ? uuid.toString() : value;
    }

    @Override
    public String createTemporaryTable() {
        return "CREATE TEMPORARY TABLE fencing_probe (id INT PRIMARY KEY, n INT)";
    }

    /** A trigger can change a row or fail, but cannot discard the write (MariaDB, "Trigger Limitations"). */
    @Override
    public Optional<String> swallowingTriggers() {
        return Optional.empty();
    }

    /**
     * Finds every collation except the binary no-pad ones, since only those distinguish 'a', 'A' and 'a ' (MariaDB
     * manual, "Supported Character Sets").
     */
    @Override
    public String mergingCollation() {
        return """
                SELECT c.collation_name
                  FROM (SELECT REPLACE(?, '`', '') AS table_name, ? AS column_name) asked
                  JOIN information_schema.columns c
                    ON c.table_name = SUBSTRING_INDEX(asked.table_name, '.', -1)
                   AND c.table_schema = CASE WHEN LOCATE('.', asked.table_name) > 0
                                             THEN SUBSTRING_INDEX(asked.table_name, '.', 1) ELSE DATABASE() END
                   AND c.column_name = asked.column_name
                 WHERE c.collation_name NOT LIKE '%nopad_bin' AND c.collation_name NOT LIKE '%0900_bin'
                """;
    }

    @Override
    public Optional<String> nonTransactionalTables() {
        return Optional.of("""
                SELECT t.table_name, t.engine,
                       EXISTS (SELECT 1 FROM information_schema.triggers g
                                WHERE g.event_object_schema = t.table_schema AND g.event_object_table = t.table_name
                                  AND LOCATE('fencing_guard_', g.trigger_name) = 1)
                  FROM information_schema.tables t
                 WHERE t.table_schema = COALESCE(NULLIF(?, ''), DATABASE())
                   AND t.engine IN (SELECT engine FROM information_schema.engines WHERE transactions <> 'YES')
                 ORDER BY 1
                """);
    }

    @Override
    public String counterColumn() {
        return "epoch";
    }

    @Override
    public Optional<String> unorderedCounter() {
        return Optional.empty();
    }

    /** Vendors append their own names to MySQL's version too, so only engines that are known to differ are found. */
    @Override
    public Optional<String> imitation() {
        return Optional.of("""
                SELECT v FROM (SELECT CONCAT(VERSION(), ' ', @@version_comment) AS v) AS server
                 WHERE LOWER(v) REGEXP 'tidb|vitess|oceanbase|singlestore|memsql|doris|starrocks|dolt|xpand'
                """);
    }

    @Override
    public Optional<String> forgetfulCommits() {
        return Optional.of("SELECT 'innodb_flush_log_at_trx_commit', @@innodb_flush_log_at_trx_commit"
                + " FROM (SELECT 1) AS one WHERE @@innodb_flush_log_at_trx_commit IN (0, 2)");
    }

    @Override
    public String presentEpoch() {
        return "SET @fencing_epoch = ?";
    }

    @Override
    public String withdrawEpoch() {
        return "SET @fencing_epoch = NULL";
    }

    /**
     * Tries SET TRANSACTION, which both servers refuse during a transaction. Only MariaDB has {@code @@in_transaction}.
     */
    @Override
    public boolean hasOpenTransaction(Connection connection) throws SQLException {
        try {
            Jdbc.execute(connection, "SET TRANSACTION READ WRITE");
            return false;
        } catch (SQLException e) {
            if (ACTIVE_TRANSACTION.equals(e.getSQLState())) {
                return true;
            }
            throw e;
        }
    }

    @Override
    public Jdbc.Cleanup limitIdleTime(Connection connection, int seconds) throws SQLException {
        Jdbc.execute(connection, "SET @fencing_wait = @@wait_timeout, SESSION wait_timeout = " + seconds);
        return () -> Jdbc.execute(connection, "SET SESSION wait_timeout = @fencing_wait");
    }

    public boolean hasSnapshotIsolation() {
        return hasSnapshotIsolation;
    }

    @Override
    public Optional<String> missingLeaseIndex(Connection connection, JobSchema jobs) throws SQLException {
        return Jdbc.exists(connection, jobs.sql("SHOW INDEX FROM {jobs} WHERE Column_name = '{lease}'"))
                ? Optional.empty()
                : Optional.of(jobs.sql("CREATE INDEX " + jobs.leaseIndex() + " ON {jobs} ({status}, {lease})"));
    }
}
