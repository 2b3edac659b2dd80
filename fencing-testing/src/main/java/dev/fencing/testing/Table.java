package dev.fencing.testing;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A table of the tested database.
 *
 * @param name its name in messages, with the schema unless that is the current one
 * @param sql its quoted name
 */
record Table(String name, String qualified, String sql, List<String> key) {

    static List<Table> allIn(Connection connection) throws SQLException {
        DatabaseMetaData database = connection.getMetaData();
        String current = connection.getSchema();
        List<Table> tables = new ArrayList<>();
        try (ResultSet all =
                database.getTables(connection.getCatalog(), null, "%", new String[] {"TABLE", "PARTITIONED TABLE"})) {
            while (all.next()) {
                String schema = all.getString("TABLE_SCHEM");
                String name = all.getString("TABLE_NAME");
                String qualified = Objects.requireNonNullElse(schema, connection.getCatalog()) + "." + name;
                if (!"information_schema".equalsIgnoreCase(schema)) {
                    tables.add(new Table(
                            schema == null || schema.equals(current) ? name : qualified,
                            qualified,
                            (schema == null ? "" : quoted(schema, database) + ".") + quoted(name, database),
                            keyOf(connection, schema, name)));
                }
            }
        }
        return tables;
    }

    static String quoted(String name, DatabaseMetaData database) throws SQLException {
        String quote = database.getIdentifierQuoteString();
        return quote + name.replace(quote, quote + quote) + quote;
    }

    boolean isNamed(String written) {
        return name.equalsIgnoreCase(written) || qualified.equalsIgnoreCase(written);
    }

    private static List<String> keyOf(Connection connection, @Nullable String schema, String table)
            throws SQLException {
        List<String> key = new ArrayList<>();
        try (ResultSet columns = connection.getMetaData().getPrimaryKeys(connection.getCatalog(), schema, table)) {
            while (columns.next()) {
                key.add(columns.getString("COLUMN_NAME"));
            }
        }
        return key;
    }
}
