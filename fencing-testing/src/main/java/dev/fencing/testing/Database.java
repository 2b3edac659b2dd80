package dev.fencing.testing;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The test's own connection. Each statement has a timeout. */
record Database(Connection connection, Dialect dialect, Duration timeout) {

    interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    <T> List<T> query(String sql, Reader<T> reader, @Nullable Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            List<T> rows = new ArrayList<>();
            try (ResultSet result = statement.executeQuery()) {
                while (result.next()) {
                    rows.add(reader.read(result));
                }
            }
            return rows;
        }
    }

    /** Returns the last column of a query. */
    List<String> texts(String sql, @Nullable Object... parameters) throws SQLException {
        return query(sql, row -> String.valueOf(row.getString(row.getMetaData().getColumnCount())), parameters);
    }

    void update(String sql, @Nullable Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            statement.execute();
        }
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            limit(statement);
            statement.execute(sql);
        }
    }

    /** Returns the condition for one row, and adds its parameters. Without a key, it matches one of the equal rows. */
    String where(Table table, Map<String, String> row, List<@Nullable Object> parameters) {
        List<String> tests = new ArrayList<>();
        for (Column column : table.columns()) {
            String value = row.get(column.name());
            if (table.key().contains(column.name())) {
                tests.add(column.sql() + " = ?");
                parameters.add(column.parameter(value));
            } else if (table.key().isEmpty() && value == null) {
                tests.add(column.asText() + " IS NULL");
            } else if (table.key().isEmpty()) {
                // MySQL would otherwise ignore the case.
                tests.add(column.asText() + (dialect == Dialect.MYSQL ? " = CAST(? AS BINARY)" : " = ?"));
                parameters.add(value);
            }
        }
        String where = " WHERE " + String.join(" AND ", tests);
        return table.key().isEmpty() ? dialect.onlyFirst(table, where) : where;
    }

    private void bind(PreparedStatement statement, @Nullable Object[] parameters) throws SQLException {
        limit(statement);
        for (int i = 0; i < parameters.length; i++) {
            if (dialect == Dialect.POSTGRESQL) {
                // The server then reads the text as the column's type.
                statement.setObject(i + 1, parameters[i], Types.OTHER);
            } else {
                statement.setObject(i + 1, parameters[i]);
            }
        }
    }

    private void limit(Statement statement) throws SQLException {
        statement.setQueryTimeout((int) Math.min(Integer.MAX_VALUE / 1000, timeout.toSeconds() + 1));
    }
}
