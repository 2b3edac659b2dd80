package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.Resets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

/**
 * Renews a named lease whose row is locked by its holder's own transaction. The new expiry goes into a second row of
 * the lease table, which the job's transactions never touch. A claim has expired only if both rows say so.
 *
 * <p>The second row is deleted when the run ends. Its status is 'done', so that no search for claims finds it, and a
 * purge removes it if its worker has died.
 */
public record SideRenewals(Dialect dialect) {

    private static final String EXTEND = "UPDATE {jobs} SET {lease} = {later} WHERE {id} = ?";

    private static final String CREATE = """
            INSERT INTO {jobs} ({id}, {status}, {run_at}, {epoch}, {lease}) VALUES (?, {done}, {now}, ?, {later})
            """;

    private static final String IS_VALID = "SELECT 1 FROM {jobs} WHERE {id} = ? AND {lease} >= {later}";

    /** Extends the claim's lease from the database's current time. Requires auto-commit mode. */
    public void extend(Connection connection, ClaimMark claim, Duration lease) throws SQLException {
        if (connection.getTransactionIsolation() != Connection.TRANSACTION_SERIALIZABLE) {
            write(connection, claim, lease);
            return;
        }
        // The job's transaction may have scanned the whole table. A serializable write to it would make that one fail.
        connection.setAutoCommit(false);
        Resets.orDiscard(connection, () -> {
            Jdbc.Cleanup restoreLevel = dialect.isolate(connection, Connection.TRANSACTION_READ_COMMITTED);
            write(connection, claim, lease);
            connection.commit();
            restoreLevel.close();
            connection.setAutoCommit(true);
        });
    }

    public boolean isValid(Connection connection, ClaimMark claim) throws SQLException {
        return wasValid(connection, claim, Duration.ZERO);
    }

    /** Whether the second row is valid, or has expired at most this long ago. */
    boolean wasValid(Connection connection, ClaimMark claim, Duration ago) throws SQLException {
        return claim.job().value() instanceof String
                && Jdbc.exists(connection, sql(claim, IS_VALID), id(claim), -TimeUnit.MICROSECONDS.convert(ago));
    }

    public void remove(Connection connection, ClaimMark claim) throws SQLException {
        Jdbc.update(connection, sql(claim, "DELETE FROM {jobs} WHERE {id} = ?"), id(claim));
    }

    private void write(Connection connection, ClaimMark claim, Duration lease) throws SQLException {
        long micros = TimeUnit.MICROSECONDS.convert(lease);
        if (Jdbc.update(connection, sql(claim, EXTEND), micros, id(claim)) == 0) {
            dialect.insertIfAbsent(connection, sql(claim, CREATE), id(claim), claim.epoch(), micros);
        }
    }

    private static String id(ClaimMark claim) {
        return NameRows.RESERVED + "renewal:" + HexFormat.of().toHexDigits(claim.key("renewal " + claim.epoch()));
    }

    private String sql(ClaimMark claim, String statement) {
        return dialect.withClock(claim.jobs().sql(statement));
    }
}
