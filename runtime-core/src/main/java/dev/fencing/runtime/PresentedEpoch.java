package dev.fencing.runtime;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.Resets;
import dev.fencing.runtime.internal.jdbc.RestrictedConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Tells a table's guards which claim a connection writes for. An update stores its epoch where a trigger can see it. A
 * delete stores nothing, so guards refuse it unless the connection has presented its epoch.
 *
 * <pre>{@code
 * try (PresentedEpoch presented = PresentedEpoch.inTransaction(connection, token)) {
 *     REMOVE.bind(token).set("sku", sku).execute(connection).orThrow();
 * }
 * }</pre>
 *
 * <p>It takes one round trip, and one more to close. It is not needed without guards, or in a
 * {@link FencedTransaction}, which presents its epoch itself. Not thread-safe.
 *
 * <p>In a transaction that a framework has begun, if you cannot use the Spring integration, check the claim in each
 * statement, and tell the guards the epoch with this class. Roll back after any exception. On MariaDB and H2, replace
 * {@code FOR SHARE} with {@code LOCK IN SHARE MODE} and {@code FOR UPDATE} respectively.
 *
 * <pre>{@code
 * final class ManagedAccounts {
 *
 *     @FencedWrite("account")
 *     void credit(Connection connection, FencingToken token, long id, long amount) throws SQLException {
 *         try (PresentedEpoch presented = PresentedEpoch.inTransaction(connection, token);
 *                 PreparedStatement update = connection.prepareStatement("""
 *                         UPDATE account SET balance = balance + ? WHERE id = ?
 *                            AND EXISTS (SELECT 1 FROM jobs WHERE id = ? AND lease_epoch = ? FOR SHARE)""")) {
 *             update.setLong(1, amount);
 *             update.setLong(2, id);
 *             update.setObject(3, token.jobId().value());
 *             update.setLong(4, token.epoch());
 *             if (update.executeUpdate() == 0) {
 *                 throw new IllegalStateException("The claim was lost, or there is no account " + id);
 *             }
 *         }
 *     }
 * }
 * }</pre>
 *
 * <p>In Spring, get the connection from {@code DataSourceUtils.getConnection}. A runtime method that takes a
 * {@code DataSource} commits on its own, so give it the plain pool, not a {@code TransactionAwareDataSourceProxy}.
 */
public final class PresentedEpoch implements AutoCloseable {

    private final Jdbc.Cleanup withdrawal;

    private PresentedEpoch(Jdbc.Cleanup withdrawal) {
        this.withdrawal = withdrawal;
    }

    /**
     * Presents the token's epoch until this is closed. On PostgreSQL it also ends with the transaction, so it is safe
     * behind PgBouncer in transaction mode. On the connection of a {@link FencedTransaction} it has no effect.
     *
     * @throws IllegalStateException if the connection is in auto-commit mode
     * @throws UnsupportedDatabaseException if the database is not supported
     */
    @CheckReturnValue
    public static PresentedEpoch inTransaction(Connection connection, FencingToken token) throws SQLException {
        Jdbc.requireTransaction(connection);
        if (RestrictedConnection.isView(connection)) {
            return new PresentedEpoch(() -> {});
        }
        Dialect dialect = Dialect.of(connection);
        Optional<String> locally = dialect.presentEpochLocally();
        if (locally.isPresent()) {
            Jdbc.execute(connection, locally.get(), token.epoch());
            return new PresentedEpoch(() -> Jdbc.execute(connection, locally.get(), ""));
        }
        Jdbc.execute(connection, dialect.presentEpoch(), token.epoch());
        return new PresentedEpoch(
                () -> Resets.orDiscard(connection, () -> Jdbc.execute(connection, dialect.withdrawEpoch())));
    }

    /**
     * Removes the epoch from the connection. If that fails and the epoch would stay set for the pool's next borrower,
     * the connection is aborted.
     */
    @Override
    public void close() throws SQLException {
        try {
            withdrawal.close();
        } catch (SQLException e) {
            // If the transaction has already failed, its rollback undoes the setting.
            if (!Failures.isAbortedTransaction(e)) {
                throw e;
            }
        }
    }
}
