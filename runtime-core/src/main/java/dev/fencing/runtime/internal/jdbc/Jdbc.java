package dev.fencing.runtime.internal.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** JDBC helpers for the runtime's statements. */
public final class Jdbc {

    private Jdbc() {}

    public static void bind(PreparedStatement statement, Object... parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
    }

    public static long update(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            return statement.executeUpdate();
        }
    }

    /** As {@link #update}, with a timeout in seconds. */
    public static long updateWithin(Connection connection, int seconds, String sql, Object... parameters)
            throws SQLException {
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
    public static ResultSet queryWithin(PreparedStatement statement, int seconds) throws SQLException {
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

    public static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    public static void execute(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            statement.execute();
        }
    }

    /** Returns all non-null values in a query's result as numbers, row by row. */
    public static List<Long> numbers(Connection connection, String sql, Object... parameters) throws SQLException {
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

    /** Returns all values in a query's result as text, row by row. NULL is an empty string. */
    public static List<String> texts(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<String> texts = new ArrayList<>();
            int columns = rows.getMetaData().getColumnCount();
            while (rows.next()) {
                for (int column = 1; column <= columns; column++) {
                    texts.add(Objects.requireNonNullElse(rows.getString(column), ""));
                }
            }
            return texts;
        }
    }

    /** Whether a query returns a row. */
    public static boolean exists(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            try (ResultSet rows = statement.executeQuery()) {
                return rows.next();
            }
        }
    }

    /** Throws in auto-commit mode, in which locks would be released at once and writes could not be rolled back. */
    public static void requireTransaction(Connection connection) throws SQLException {
        if (connection.getAutoCommit()) {
            throw new IllegalStateException("This call needs a transaction, but the connection is in auto-commit mode."
                    + " Call setAutoCommit(false) or begin a transaction first.");
        }
    }

    /** Work on a connection. */
    public interface Work<T> {
        T run(Connection connection) throws SQLException;
    }

    /** A cleanup step for try-with-resources, which keeps its failure from hiding an earlier exception. */
    public interface Cleanup extends AutoCloseable {
        @Override
        void close() throws SQLException;
    }

    /** Returns the runtime's wrapper behind a connection, which may be another library's wrapper. */
    public static <T> Optional<T> unwrap(Connection connection, Class<T> type) throws SQLException {
        boolean isWrapped;
        try {
            isWrapped = connection.isWrapperFor(type);
        } catch (SQLException unsupported) {
            // Some drivers of other databases do not implement this call. A wrapper of ours would have answered it.
            isWrapped = false;
        }
        return isWrapped ? Optional.of(connection.unwrap(type)) : Optional.empty();
    }
}
