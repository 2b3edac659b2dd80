package dev.fencing.runtime.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/** Keeps a session that could not be reset from reaching the next borrower of its connection. */
public final class Resets {

    private Resets() {}

    /** Runs a step that resets the connection's session, and discards the connection if that step fails. */
    public static void orDiscard(Connection connection, Jdbc.Cleanup reset) throws SQLException {
        try {
            reset.close();
        } catch (SQLException | RuntimeException failure) {
            discard(connection, failure);
            throw failure;
        }
    }

    /** Aborts the connection. Its owner still closes it. A failure to abort is added to {@code cause}. */
    public static void discard(Connection connection, Throwable cause) {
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
}
