package dev.fencing.runtime.internal.jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * A connection that the runtime has borrowed from a pool and commits itself, unlike one that a caller passes in.
 * Closing it rolls back what was not committed and returns the connection in the state in which it was borrowed.
 */
public final class OwnConnection implements AutoCloseable {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.OwnConnection");

    private final Connection connection;
    private final boolean autoCommit;
    private final boolean originalAutoCommit;
    private final Runnable endBypass;
    private boolean isCommitted;
    private Jdbc.Cleanup afterTransaction = () -> {};

    private OwnConnection(Connection connection, boolean autoCommit, Runnable endBypass) throws SQLException {
        this.connection = connection;
        this.endBypass = endBypass;
        this.autoCommit = autoCommit;
        this.originalAutoCommit = connection.getAutoCommit();
        // Many pools turn auto-commit off, so that alone does not mean that a transaction is open. Ask the database.
        if (!originalAutoCommit && Dialect.of(connection).hasOpenTransaction(connection)) {
            throw new IllegalStateException("The DataSource returned a connection with an open transaction, which this"
                    + " call would commit. Pass the Connection to join that transaction, or the underlying pool to run"
                    + " outside it.");
        }
        if (originalAutoCommit != autoCommit) {
            connection.setAutoCommit(autoCommit);
        }
    }

    public static OwnConnection forTransaction(DataSource dataSource) throws SQLException {
        return borrow(dataSource, false, true);
    }

    /** As {@link #forTransaction}, for the application's own statements, which are fenced on a job's thread. */
    public static OwnConnection forApplication(DataSource dataSource) throws SQLException {
        return borrow(dataSource, false, false);
    }

    public static OwnConnection withAutoCommit(DataSource dataSource) throws SQLException {
        return borrow(dataSource, true, true);
    }

    /**
     * As {@link #withAutoCommit}, but takes a real connection from the pool at once, even through a proxy such as
     * Spring's {@code LazyConnectionDataSourceProxy}.
     */
    public static OwnConnection borrowEagerly(DataSource dataSource) throws SQLException {
        OwnConnection own = withAutoCommit(dataSource);
        try {
            own.connection.getMetaData();
            return own;
        } catch (SQLException | RuntimeException failure) {
            own.closeQuietly();
            throw failure;
        }
    }

    /** @param bypasses whether a {@code FencingDataSource} must leave the statements alone, as those of a claim */
    private static OwnConnection borrow(DataSource dataSource, boolean autoCommit, boolean bypasses)
            throws SQLException {
        Connection connection = dataSource.getConnection();
        Runnable endBypass = () -> {};
        try {
            if (bypasses) {
                endBypass = Jdbc.unwrap(connection, Bypassable.class)
                        .map(Bypassable::bypass)
                        .orElse(endBypass);
            }
            return new OwnConnection(connection, autoCommit, endBypass);
        } catch (SQLException | RuntimeException | Error failure) {
            endBypass.run();
            try (connection) {
                throw failure;
            }
        }
    }

    public Connection connection() {
        return connection;
    }

    /** Sets a step that restores the session after the commit or rollback. */
    public void afterTransaction(Jdbc.Cleanup step) {
        afterTransaction = step;
    }

    public void commit() throws SQLException {
        connection.commit();
        isCommitted = true;
    }

    @Override
    public void close() throws SQLException {
        // Clear the interrupt flag meanwhile: on an interrupted virtual thread, the rollback would close the socket.
        boolean wasInterrupted = Thread.interrupted();
        try (connection) {
            Resets.orDiscard(connection, this::reset);
        } catch (SQLException e) {
            if (!isCommitted) {
                throw e;
            }
            // Only logged: after an exception, the caller would assume that the committed transaction had failed.
            LOGGER.log(Level.DEBUG, "A connection was discarded after its commit.", e);
        } finally {
            endBypass.run();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    public void closeQuietly() {
        try {
            close();
        } catch (SQLException e) {
            LOGGER.log(Level.DEBUG, "A connection could not be closed.", e);
        }
    }

    private void reset() throws SQLException {
        // Roll back first, because turning auto-commit back on would commit the open transaction.
        if (!autoCommit && !isCommitted) {
            connection.rollback();
        }
        afterTransaction.close();
        if (originalAutoCommit != autoCommit) {
            connection.setAutoCommit(originalAutoCommit);
        }
    }

    /** A wrapper of a connection that fences the application's statements. */
    public interface Bypassable {

        /** Leaves statements alone until the returned step is run. */
        Runnable bypass();

        /** Returns the source of the connection below the wrapper, if it is known. */
        Optional<DataSource> source();
    }
}
