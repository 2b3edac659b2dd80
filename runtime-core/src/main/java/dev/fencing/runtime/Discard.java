package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Ends the session of a connection that could not be reset, so that its next borrower inherits neither an open
 * transaction nor a setting that guards accept. For framework integrations; applications do not need it.
 */
public final class Discard {

    private Discard() {}

    /** Aborts the connection. Its owner still closes it. A failure to abort is added to {@code cause}. */
    public static void connection(Connection connection, Throwable cause) {
        try {
            // Never abort a closed connection: the pool may already have lent its session to another thread.
            if (!connection.isClosed()) {
                connection.abort(Runnable::run);
            }
        } catch (SQLException | RuntimeException e) {
            cause.addSuppressed(e);
        }
        try {
            connection.rollback();
        } catch (SQLException | RuntimeException expected) {
            // This failure is intended: a pool evicts a connection when it sees a call on it fail.
        }
    }

    /** Runs a step that resets the connection's session, and discards the connection if that step fails. */
    static void ifResetFails(Connection connection, Jdbc.Cleanup reset) throws SQLException {
        try {
            reset.close();
        } catch (SQLException | RuntimeException failure) {
            connection(connection, failure);
            throw failure;
        }
    }
}
