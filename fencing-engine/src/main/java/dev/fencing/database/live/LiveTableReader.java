package dev.fencing.database.live;

import dev.fencing.database.guards.GuardedTable;
import dev.fencing.sql.tables.TableName;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the columns and foreign keys of declared tables from JDBC metadata. */
final class LiveTableReader {

    private static final Set<String> SYSTEM_SCHEMAS = Set.of("pg_catalog", "information_schema", "sys", "mysql");

    private static final Set<String> DECIMAL_TYPES = Set.of("NUMERIC", "DECIMAL", "NUMBER", "DEC");

    private final Connection connection;
    private final DatabaseMetaData metaData;
    private final boolean hasSchemas;
    private final String quote;

    LiveTableReader(Connection connection) throws SQLException {
        this.connection = connection;
        this.metaData = connection.getMetaData();
        this.hasSchemas = metaData.supportsSchemasInTableDefinitions();
        String driverQuote = metaData.getIdentifierQuoteString();
        this.quote = driverQuote == null || driverQuote.isBlank() ? "\"" : driverQuote.strip();
    }

    /** Returns the live tables that have the declared table's name. There may be one in each of several schemas. */
    List<LiveTable> tables(GuardedTable declared) throws SQLException {
        List<JdbcTable> found = new ArrayList<>();
        // MySQL has no schemas: there, "shop" in shop.stock names a database, which JDBC calls a catalog.
        String catalog =
                hasSchemas ? connection.getCatalog() : declared.exactSchema().orElse(connection.getCatalog());
        try (ResultSet tables = metaData.getTables(catalog, null, "%", null)) {
            while (tables.next()) {
                JdbcTable table = new JdbcTable(
                        tables.getString("TABLE_CAT"), tables.getString("TABLE_SCHEM"), tables.getString("TABLE_NAME"));
                String type = String.valueOf(tables.getString("TABLE_TYPE")).toUpperCase(Locale.ROOT);
                if (type.contains("TABLE")
                        && !type.contains("SYSTEM")
                        && declared.name().matches(table.tableName())) {
                    found.add(table);
                }
            }
        }
        List<LiveTable> read = new ArrayList<>();
        for (JdbcTable table : found) {
            if (!SYSTEM_SCHEMAS.contains(table.namespace().toLowerCase(Locale.ROOT))) {
                read.add(new LiveTable(table.namespace(), table.name(), quote, columns(table), keys(table)));
            }
        }
        return read;
    }

    private List<LiveColumn> columns(JdbcTable table) throws SQLException {
        List<LiveColumn> read = new ArrayList<>();
        try (ResultSet columns =
                metaData.getColumns(table.catalog(), pattern(table.schema()), pattern(table.name()), "%")) {
            while (columns.next()) {
                // getColumns treats the table name as a LIKE pattern, so it may return columns of other tables too.
                if (columns.getString("TABLE_NAME").equals(table.name())) {
                    read.add(column(columns));
                }
            }
        }
        return read;
    }

    private static LiveColumn column(ResultSet columns) throws SQLException {
        String type = columns.getString("TYPE_NAME");
        if (DECIMAL_TYPES.contains(type.toUpperCase(Locale.ROOT)) && columns.getInt("COLUMN_SIZE") > 0) {
            type += "(" + columns.getInt("COLUMN_SIZE") + ", " + columns.getInt("DECIMAL_DIGITS") + ")";
        }
        return new LiveColumn(
                columns.getString("COLUMN_NAME"),
                type,
                columns.getInt("NULLABLE") != DatabaseMetaData.columnNoNulls,
                Optional.ofNullable(columns.getString("COLUMN_DEF")).orElse(""));
    }

    private List<LiveKey> keys(JdbcTable table) throws SQLException {
        Map<String, LiveKey> read = new LinkedHashMap<>();
        try (ResultSet keys = metaData.getImportedKeys(table.catalog(), table.schema(), table.name())) {
            while (keys.next()) {
                LiveKey key = key(keys);
                read.merge(key.name(), key, LiveTableReader::joined);
            }
        }
        return List.copyOf(read.values());
    }

    private LiveKey key(ResultSet keys) throws SQLException {
        JdbcTable parent = new JdbcTable(
                keys.getString("PKTABLE_CAT"), keys.getString("PKTABLE_SCHEM"), keys.getString("PKTABLE_NAME"));
        String schemaPrefix = parent.namespace().isEmpty() ? "" : LiveColumn.quoted(parent.namespace(), quote) + ".";
        return new LiveKey(
                Optional.ofNullable(keys.getString("FK_NAME")).orElse("unnamed"),
                List.of(keys.getString("FKCOLUMN_NAME")),
                schemaPrefix + LiveColumn.quoted(parent.name(), quote),
                List.of(keys.getString("PKCOLUMN_NAME")),
                action(keys.getShort("DELETE_RULE")),
                action(keys.getShort("UPDATE_RULE")));
    }

    /** Merges two parts of a composite foreign key, for which the driver returns one row per column. */
    private static LiveKey joined(LiveKey one, LiveKey other) {
        return new LiveKey(
                one.name(),
                joined(one.columns(), other.columns()),
                one.parent(),
                joined(one.parentColumns(), other.parentColumns()),
                one.onDelete(),
                one.onUpdate());
    }

    private static List<String> joined(List<String> one, List<String> other) {
        List<String> all = new ArrayList<>(one);
        all.addAll(other);
        return all;
    }

    private static String action(short rule) {
        return switch (rule) {
            case DatabaseMetaData.importedKeyCascade -> "CASCADE";
            case DatabaseMetaData.importedKeySetNull -> "SET NULL";
            case DatabaseMetaData.importedKeySetDefault -> "SET DEFAULT";
            default -> "";
        };
    }

    /**
     * Escapes {@code _} and {@code %} in a name, because JDBC metadata methods treat names as {@code LIKE} patterns.
     */
    private @Nullable String pattern(@Nullable String name) throws SQLException {
        String escape = metaData.getSearchStringEscape();
        if (name == null || escape == null || escape.isEmpty()) {
            return name;
        }
        return name.replace(escape, escape + escape).replace("_", escape + "_").replace("%", escape + "%");
    }

    /** The name of a table, with the catalog and schema that the JDBC driver reports for it. */
    private record JdbcTable(
            @Nullable String catalog, @Nullable String schema, String name) {

        String namespace() {
            return schema == null ? Objects.requireNonNullElse(catalog, "") : schema;
        }

        TableName tableName() {
            return namespace().isEmpty() ? TableName.of(name) : TableName.of(namespace(), name);
        }
    }
}
