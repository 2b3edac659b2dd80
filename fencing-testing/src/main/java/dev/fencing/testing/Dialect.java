package dev.fencing.testing;

import java.sql.DatabaseMetaData;
import java.sql.SQLException;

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

    static Dialect of(DatabaseMetaData database) throws SQLException {
        return switch (database.getDatabaseProductName()) {
            case "PostgreSQL" -> POSTGRESQL;
            case "MySQL", "MariaDB" -> MYSQL;
            case "H2" -> H2;
            default ->
                throw new Inconclusive(
                        database.getDatabaseProductName() + " is not supported. Use H2, PostgreSQL, MySQL or MariaDB.");
        };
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
