package dev.fencing.runtime.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Predicate;
import javax.sql.DataSource;

/** Runs the runtime's statements on a connection that it borrows and commits itself. */
public final class OwnWork {

    private OwnWork() {}

    /** Runs one statement on a connection of its own, committed when it returns. */
    public static <T> T inOwnStatement(DataSource dataSource, Jdbc.Work<T> work) throws SQLException {
        try (OwnConnection own = OwnConnection.withAutoCommit(dataSource)) {
            return work.run(own.connection());
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        }
    }

    /** Runs several statements on a connection of its own, in one transaction, committed when they return. */
    public static <T> T inOwnTransaction(DataSource dataSource, Jdbc.Work<T> work) throws SQLException {
        return inOwnTransaction(dataSource, work, result -> true);
    }

    /** As {@link #inOwnTransaction(DataSource, Jdbc.Work)}, but rolls back unless the predicate accepts the result. */
    public static <T> T inOwnTransaction(DataSource dataSource, Jdbc.Work<T> work, Predicate<T> shouldCommit)
            throws SQLException {
        try (OwnConnection own = OwnConnection.forTransaction(dataSource)) {
            T result = work.run(own.connection());
            if (shouldCommit.test(result)) {
                own.commit();
            }
            return result;
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        }
    }

    /**
     * As {@link #inOwnTransaction(DataSource, Jdbc.Work)}. The server rolls it back if it is idle for
     * {@code idleLimit}, as when this process is paused.
     */
    public static <T> T inShortTransaction(
            DataSource dataSource, Dialect dialect, Duration idleLimit, Jdbc.Work<T> work) throws SQLException {
        try (OwnConnection own = OwnConnection.forTransaction(dataSource)) {
            own.afterTransaction(dialect.limitIdleTime(own.connection(), NetworkTimeout.seconds(idleLimit)));
            T result = work.run(own.connection());
            own.commit();
            return result;
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        }
    }

    /** The same on a connection in auto-commit mode that the runtime already holds. */
    public static <T> T inShortTransaction(
            Connection connection, Dialect dialect, Duration idleLimit, Jdbc.Work<T> work) throws SQLException {
        connection.setAutoCommit(false);
        Jdbc.Cleanup restore = () -> Resets.orDiscard(connection, () -> {
            connection.rollback();
            connection.setAutoCommit(true);
        });
        try (restore) {
            Jdbc.Cleanup limit = dialect.limitIdleTime(connection, NetworkTimeout.seconds(idleLimit));
            try (limit) {
                T result = work.run(connection);
                connection.commit();
                return result;
            }
        }
    }
}
