package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import javax.sql.DataSource;

/** JDBC helpers for the runtime's statements. */
final class Jdbc {

    private Jdbc() {}

    static void bind(PreparedStatement statement, Object... parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            if (parameters[i] instanceof Untyped untyped) {
                statement.setObject(i + 1, untyped.text(), Types.OTHER);
            } else {
                statement.setObject(i + 1, parameters[i]);
            }
        }
    }

    static long update(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            return statement.executeUpdate();
        }
    }

    /** As {@link #update}, with a timeout in seconds. */
    static long updateWithin(Connection connection, int seconds, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            statement.setQueryTimeout(seconds);
            try {
                return statement.executeUpdate();
            } finally {
                clearTimeout(connection, statement);
            }
        }
    }

    /** Runs a query with a timeout in seconds; 0 means none. */
    static ResultSet queryWithin(PreparedStatement statement, int seconds) throws SQLException {
        if (seconds == 0) {
            return statement.executeQuery();
        }
        Connection connection = statement.getConnection();
        statement.setQueryTimeout(seconds);
        try {
            return statement.executeQuery();
        } finally {
            clearTimeout(connection, statement);
        }
    }

    /**
     * Clears a query timeout, which H2 would keep for the whole connection. A closed connection is skipped, because the
     * exception from this call would hide the real failure.
     */
    private static void clearTimeout(Connection connection, Statement statement) throws SQLException {
        if (!connection.isClosed()) {
            statement.setQueryTimeout(0);
        }
    }

    /** Inserts a row unless its key exists, and returns whether it did. */
    static boolean insertIfAbsent(Connection connection, Dialect dialect, String insert, Object... parameters)
            throws SQLException {
        try {
            return update(connection, dialect.insertIfAbsent(insert.strip()), parameters) > 0;
        } catch (SQLException e) {
            if (dialect.isDuplicateKey(e)) {
                return false;
            }
            throw e;
        }
    }

    static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    static void execute(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            statement.execute();
        }
    }

    /**
     * Runs a query whose columns are a job's id and epoch, optionally followed by the other components of
     * {@link ClaimedJob} in their order.
     */
    static List<ClaimedJob> claimed(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            try (ResultSet rows = statement.executeQuery()) {
                List<ClaimedJob> claimed = new ArrayList<>();
                int columns = rows.getMetaData().getColumnCount();
                while (rows.next()) {
                    // PostgreSQL's '-infinity' arrives as OffsetDateTime.MIN, which the next claim cannot use as the
                    // start of its scan.
                    Optional<Instant> dueSince = columns > 3
                            ? Optional.ofNullable(rows.getObject(4, OffsetDateTime.class))
                                    .filter(since -> !since.equals(OffsetDateTime.MIN))
                                    .map(OffsetDateTime::toInstant)
                            : Optional.empty();
                    OptionalLong replaced = columns > 2 && rows.getObject(3) != null
                            ? OptionalLong.of(rows.getLong(3))
                            : OptionalLong.empty();
                    Optional<String> schema = Optional.ofNullable(columns > 4 ? rows.getString(5) : null);
                    claimed.add(
                            new ClaimedJob(new JobId(rows.getObject(1)), rows.getLong(2), replaced, dueSince, schema));
                }
                return claimed;
            }
        }
    }

    /** Runs one statement on a connection of its own, committed when it returns. */
    static <T> T inOwnStatement(DataSource dataSource, Work<T> work) throws SQLException {
        try (OwnConnection own = OwnConnection.withAutoCommit(dataSource)) {
            return work.run(own.connection());
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        }
    }

    /** Runs several statements on a connection of its own, in one transaction, committed when they return. */
    static <T> T inOwnTransaction(DataSource dataSource, Work<T> work) throws SQLException {
        return inOwnTransaction(dataSource, work, result -> true);
    }

    /** As {@link #inOwnTransaction(DataSource, Work)}, but rolls back unless the predicate accepts the result. */
    static <T> T inOwnTransaction(DataSource dataSource, Work<T> work, Predicate<T> shouldCommit) throws SQLException {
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
     * As {@link #inOwnTransaction(DataSource, Work)}. The server rolls it back if it is idle for {@code idleLimit}, as
     * when this process is paused.
     */
    static <T> T inShortTransaction(DataSource dataSource, Dialect dialect, Duration idleLimit, Work<T> work)
            throws SQLException {
        try (OwnConnection own = OwnConnection.forTransaction(dataSource)) {
            own.afterTransaction(dialect.sessions().limitIdleTime(own.connection(), NetworkTimeout.seconds(idleLimit)));
            T result = work.run(own.connection());
            own.commit();
            return result;
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        }
    }

    /** Returns all non-null values in a query's result as numbers, row by row. */
    static List<Long> numbers(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            try (ResultSet rows = statement.executeQuery()) {
                List<Long> numbers = new ArrayList<>();
                int columns = rows.getMetaData().getColumnCount();
                while (rows.next()) {
                    for (int column = 1; column <= columns; column++) {
                        long number = rows.getLong(column);
                        if (!rows.wasNull()) {
                            numbers.add(number);
                        }
                    }
                }
                return numbers;
            }
        }
    }

    /** Whether a query returns a row. */
    static boolean exists(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            try (ResultSet rows = statement.executeQuery()) {
                return rows.next();
            }
        }
    }

    /** Throws in auto-commit mode, in which locks would be released at once and writes could not be rolled back. */
    static void requireTransaction(Connection connection) throws SQLException {
        if (connection.getAutoCommit()) {
            throw new IllegalStateException("This call needs a transaction, but the connection is in auto-commit mode."
                    + " Call setAutoCommit(false) or begin a transaction first.");
        }
    }

    /** Work on a connection. */
    interface Work<T> {
        T run(Connection connection) throws SQLException;
    }

    /** A parameter whose type PostgreSQL infers, so that it matches an enum column as well as text. */
    record Untyped(String text) {}

    /** A cleanup step for try-with-resources, which keeps its failure from hiding an earlier exception. */
    interface Cleanup extends AutoCloseable {
        @Override
        void close() throws SQLException;
    }
}
