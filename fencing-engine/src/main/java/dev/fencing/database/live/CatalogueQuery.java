package dev.fencing.database.live;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Runs queries against a database's system catalogue and collects their rows. */
final class CatalogueQuery {

    private CatalogueQuery() {}

    /**
     * Runs a query whose three columns are a schema, an object name and the object's DDL, and returns one
     * {@link LiveDefinition} for each row. No column may be {@code NULL}.
     */
    static List<LiveDefinition> definitions(Connection connection, String kind, String sql) throws SQLException {
        return rows(
                connection, sql, row -> new LiveDefinition(kind, row.getString(1), row.getString(2), row.getString(3)));
    }

    /** Runs a query and returns the values of its first column. */
    static List<String> texts(Connection connection, String sql, String... parameters) throws SQLException {
        return rows(connection, sql, row -> row.getString(1), parameters);
    }

    /** Converts the current row of a result set to a value. */
    interface RowMapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    static <T> List<T> rows(Connection connection, String sql, RowMapper<T> mapper, String... parameters)
            throws SQLException {
        List<T> read = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    read.add(mapper.map(rows));
                }
            }
        }
        return read;
    }
}
