package dev.fencing.runtime.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;

/**
 * Limits how long a connection waits for the server. A query timeout is not enough, because it works only if the server
 * still answers.
 */
public final class NetworkTimeout {

    /** Added to the network timeout so that the query timeout fires first, which keeps the connection usable. */
    private static final int MARGIN_MILLIS = 250;

    private NetworkTimeout() {}

    /** Returns a duration as a JDBC query timeout: whole seconds, at least one. */
    public static int seconds(Duration duration) {
        return (int) Math.max(1, Math.min(Integer.MAX_VALUE / 1000 - 1, duration.toSeconds()));
    }

    /** Runs the work with the timeout, or the connection's own if that is shorter, and restores the setting. */
    public static <T> T within(Connection connection, int seconds, Jdbc.Work<T> work) throws SQLException {
        int millis = seconds * 1000 + MARGIN_MILLIS;
        int original;
        try {
            original = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, original == 0 ? millis : Math.min(original, millis));
        } catch (SQLFeatureNotSupportedException unsupported) {
            return work.run(connection);
        }
        Jdbc.Cleanup restore = () -> connection.setNetworkTimeout(Runnable::run, original);
        try (restore) {
            return work.run(connection);
        }
    }
}
