package dev.fencing.testing;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Optional;

/** The few statements that differ between the supported databases. */
enum Dialect {
    // A plain FOR UPDATE would also wait for the share lock of a foreign key, which does not block a claim.
    POSTGRESQL(
            "FOR NO KEY UPDATE NOWAIT",
            "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND cardinality(pg_blocking_pids(pid)) > 0",
            "SELECT CAST(pg_try_advisory_lock(hashtext('fencing takeover')) AS int)",
            "SELECT pg_advisory_unlock(hashtext('fencing takeover'))"),
    // The tables of locks need a privilege that a test's user often lacks.
    MYSQL(
            "FOR UPDATE NOWAIT",
            "SHOW GLOBAL STATUS LIKE 'Innodb_row_lock_current_waits'",
            "SELECT GET_LOCK(LEFT(CONCAT('takeover ', DATABASE()), 64), 0)",
            "SELECT RELEASE_LOCK(LEFT(CONCAT('takeover ', DATABASE()), 64))"),
    H2(
            "FOR UPDATE NOWAIT",
            "SELECT count(*) FROM INFORMATION_SCHEMA.SESSIONS WHERE BLOCKER_ID IS NOT NULL",
            "SELECT 1",
            "SELECT 1");

    /** Pairs each partition with its whole table. PostgreSQL has a function for that only since version 12. */
    private static final String WITH_PARTS = """
            WITH RECURSIVE parts(part, whole) AS (SELECT oid, oid FROM pg_class WHERE relkind = 'p' AND oid NOT IN (SELECT inhrelid FROM pg_inherits)
                UNION SELECT inhrelid, whole FROM pg_inherits JOIN parts ON inhparent = part)""";

    /** Lists the tables that an application has locked against readers on PostgreSQL. */
    static final String LOCKED_TABLES = WITH_PARTS
            + " SELECT n.nspname || '.' || c.relname FROM pg_locks l LEFT JOIN parts ON part = l.relation JOIN pg_class c ON c.oid = coalesce(whole, l.relation)"
            + " JOIN pg_namespace n ON n.oid = c.relnamespace JOIN pg_stat_activity a ON a.pid = l.pid"
            + " WHERE l.mode = 'AccessExclusiveLock' AND l.locktype = 'relation' AND a.datname = current_database() AND a.backend_type = 'client backend'";

    /** Lists the quoted name of each partition on PostgreSQL, and that of its whole table. */
    static final String PARTITIONS = WITH_PARTS + """
            , names AS (SELECT c.oid, format('"%s"."%s"', replace(nspname, '"', '""'), replace(relname, '"', '""')) AS quoted FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace)
            SELECT p.quoted, w.quoted FROM parts JOIN names p ON p.oid = part JOIN names w ON w.oid = whole WHERE part <> whole""";

    final String lockAtOnce;

    /** The last column of its result counts the sessions that wait for a lock. */
    final String countWaiting;

    /** Gives 1 unless another process is testing the same database. */
    final String reserve;

    final String release;

    Dialect(String lockAtOnce, String countWaiting, String reserve, String release) {
        this.lockAtOnce = lockAtOnce;
        this.countWaiting = countWaiting;
        this.reserve = reserve;
        this.release = release;
    }

    static Optional<Dialect> of(DatabaseMetaData database) throws SQLException {
        return switch (database.getDatabaseProductName()) {
            case "PostgreSQL" -> Optional.of(POSTGRESQL);
            case "MySQL", "MariaDB" -> Optional.of(MYSQL);
            case "H2" -> Optional.of(H2);
            default -> Optional.empty();
        };
    }

    /** Lists the triggers, routines and the like of a catalog. On MySQL, it gives their text. */
    String storedCode() {
        return switch (this) {
            case POSTGRESQL -> """
                    SELECT 1 FROM pg_namespace n WHERE current_database() = ? AND nspname !~ '^(pg_|information_schema)'
                       AND (EXISTS (SELECT FROM pg_proc WHERE pronamespace = n.oid AND probin IS NULL)
                         OR EXISTS (SELECT FROM pg_class WHERE relnamespace = n.oid AND (relhasrules OR relhassubclass)))""";
            case MYSQL -> """
                    SELECT code FROM (SELECT trigger_schema AS home, action_statement AS code FROM information_schema.triggers
                      UNION ALL SELECT routine_schema, routine_definition FROM information_schema.routines
                      UNION ALL SELECT table_schema, view_definition FROM information_schema.views WHERE is_updatable = 'YES') t
                     WHERE home = ?""";
            case H2 ->
                "SELECT 1 FROM INFORMATION_SCHEMA.TRIGGERS UNION SELECT 1 FROM INFORMATION_SCHEMA.ROUTINES WHERE ROUTINE_CATALOG = ?";
        };
    }

    /** Tells Fencing's guards whether the transaction is a non-job writer. */
    String declareRepair(boolean isRepair) {
        return this == POSTGRESQL
                ? "SELECT set_config('fencing.non_job', '" + (isRepair ? "on" : "") + "', true)"
                : "SET @fencing_non_job = " + (isRepair ? "1" : "NULL");
    }

    int snapshotIsolation() {
        return this == H2 ? Connection.TRANSACTION_SERIALIZABLE : Connection.TRANSACTION_REPEATABLE_READ;
    }

    /** Lets an insert set an identity column. */
    String withOwnKeys() {
        return this == MYSQL ? "" : " OVERRIDING SYSTEM VALUE";
    }

    String hash(String values) {
        return this == POSTGRESQL
                ? "hashtext(CAST(ROW(" + values + ") AS text))"
                : (this == H2 ? "ORA_HASH" : "CRC32") + "(CONCAT_WS(',', 'row', " + values + "))";
    }

    String firstRows(int count) {
        return this == H2 ? " FETCH FIRST " + count + " ROWS ONLY" : " LIMIT " + count;
    }

    /** Narrows the condition of a delete to one row. */
    String onlyFirst(Table table, String where) {
        return this == POSTGRESQL
                ? " WHERE (tableoid, ctid) = (SELECT tableoid, ctid FROM " + table.sql() + where + " LIMIT 1)"
                : where + firstRows(1);
    }

    /** Whether {@link #lockAtOnce} has failed because the row is locked. */
    boolean isLocked(SQLException failure) {
        return switch (this) {
            case POSTGRESQL -> "55P03".equals(failure.getSQLState());
            case MYSQL -> failure.getErrorCode() == 3572 || failure.getErrorCode() == 1205;
            case H2 -> "HYT00".equals(failure.getSQLState());
        };
    }
}
