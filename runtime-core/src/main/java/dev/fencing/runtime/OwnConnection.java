package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A connection on which the runtime decides when to commit. Closing it rolls back what was not committed and returns
 * the connection in the state in which it was borrowed.
 */
final class OwnConnection implements AutoCloseable {

    private final Connection connection;
    private final boolean autoCommit;
    private final boolean originalAutoCommit;
    private boolean isCommitted;
    private @Nullable PresentedEpoch presented;

    private OwnConnection(Connection connection, boolean autoCommit) throws SQLException {
        this.connection = connection;
        this.autoCommit = autoCommit;
        this.originalAutoCommit = connection.getAutoCommit();
        // Auto-commit alone does not tell: many pools are configured to turn it off.
        if (!originalAutoCommit && Dialect.of(connection).hasOpenTransaction(connection)) {
            throw new IllegalStateException("The DataSource returned a connection with an open transaction, which this"
                    + " call would commit. Pass the Connection to join that transaction, or the underlying pool to run"
                    + " outside it.");
        }
        if (originalAutoCommit != autoCommit) {
            connection.setAutoCommit(autoCommit);
        }
    }

    static OwnConnection forTransaction(DataSource dataSource) throws SQLException {
        return borrow(dataSource, false);
    }

    static OwnConnection withAutoCommit(DataSource dataSource) throws SQLException {
        return borrow(dataSource, true);
    }

    private static OwnConnection borrow(DataSource dataSource, boolean autoCommit) throws SQLException {
        Connection connection = dataSource.getConnection();
        try {
            return new OwnConnection(connection, autoCommit);
        } catch (SQLException | RuntimeException | Error failure) {
            try (connection) {
                throw failure;
            }
        }
    }

    Connection connection() {
        return connection;
    }

    /** Presents the epoch to guards for the rest of the transaction. */
    void present(Dialect dialect, FencingToken token) throws SQLException {
        PresentedEpoch epoch = PresentedEpoch.on(connection, token);
        presented = dialect.presentEpochLocally().isPresent() ? null : epoch;
    }

    void commit() throws SQLException {
        connection.commit();
        isCommitted = true;
    }

    @Override
    public void close() throws SQLException {
        // On an interrupted virtual thread, the rollback would close the socket.
        boolean wasInterrupted = Thread.interrupted();
        try (connection) {
            Discard.unless(connection, this::reset);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void reset() throws SQLException {
        // First, because turning auto-commit on commits.
        if (!autoCommit && !isCommitted) {
            connection.rollback();
        }
        if (presented != null) {
            presented.close();
        }
        if (originalAutoCommit != autoCommit) {
            connection.setAutoCommit(originalAutoCommit);
        }
    }
}
