package dev.fencing.testing;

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
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the tables of the database. The other schemas of a MySQL server may belong to other applications, so their
 * tables count only once a statement, trigger, routine or view names them.
 */
final class Catalog {

    private final Database database;
    private final Connection connection;
    private final List<Table> tables;
    private final List<String> otherSchemas = new ArrayList<>();
    private final List<Table> otherTables = new ArrayList<>();
    private final Map<String, String> wholeTables = new LinkedHashMap<>();
    private boolean hasStoredCode;

    Catalog(Database database) throws SQLException {
        this.database = database;
        this.connection = database.connection();
        if (database.dialect() == Dialect.POSTGRESQL) {
            database.query(Dialect.PARTITIONS, row -> Map.entry(row.getString(1), row.getString(2)))
                    .forEach(each -> wholeTables.put(each.getKey(), each.getValue()));
        }
        this.tables = tablesIn(connection.getCatalog());
        if (database.dialect() == Dialect.MYSQL) {
            otherSchemas.addAll(database.texts(
                    "SELECT schema_name FROM information_schema.schemata WHERE schema_name <> DATABASE()"));
            tables.forEach(each -> otherSchemas.remove(each.schema()));
        }
        addStoredCode(connection.getCatalog());
    }

    List<Table> tables() {
        return tables;
    }

    /** Returns the quoted name of the table that has these rows, which differs only for a partition. */
    String whole(String table) {
        return wholeTables.getOrDefault(table, table);
    }

    /** Whether a statement can write a table that it does not name, other than by a foreign key. */
    boolean hasStoredCode() {
        return hasStoredCode;
    }

    /** Adds the tables of other schemas that a statement names. */
    void addTablesOf(String sql, @Nullable String currentSchema) throws SQLException {
        for (String schema : List.copyOf(otherSchemas)) {
            Pattern use =
                    Pattern.compile("(?iU)\\b%1$s[`\"]?\\s*\\.|\\bUSE\\W+%1$s\\b".formatted(Pattern.quote(schema)));
            if ((schema.equals(currentSchema) || use.matcher(sql).find()) && otherSchemas.remove(schema)) {
                otherTables.addAll(tablesIn(schema));
                addStoredCode(schema);
            }
        }
        otherTables.stream()
                .filter(each -> Step.indexOf(each.simpleName(), sql) >= 0)
                .forEach(tables::add);
        otherTables.removeAll(tables);
    }

    private void addStoredCode(@Nullable String catalog) throws SQLException {
        for (String code : database.texts(database.dialect().storedCode(), catalog)) {
            hasStoredCode = true;
            addTablesOf(code, catalog);
        }
    }

    private List<Table> tablesIn(@Nullable String catalog) throws SQLException {
        String current = connection.getSchema() == null ? connection.getCatalog() : connection.getSchema();
        DatabaseMetaData meta = connection.getMetaData();
        List<Table> found = new ArrayList<>();
        try (ResultSet all = meta.getTables(catalog, null, "%", new String[] {"TABLE", "PARTITIONED TABLE"})) {
            while (all.next()) {
                String schema = schemaOf(all, "TABLE");
                String name = all.getString("TABLE_NAME");
                if (!schema.matches("(?i)information_schema|pg_catalog")) {
                    found.add(new Table(
                            schema.equals(current) ? name : schema + "." + name,
                            schema,
                            name,
                            quoted(schema) + "." + quoted(name),
                            keyOf(catalog, schema, name),
                            columnsOf(schema, name),
                            referencesTo(catalog, schema, name)));
                }
            }
        }
        return found;
    }

    private List<String> keyOf(@Nullable String catalog, String schema, String table) throws SQLException {
        List<String> key = new ArrayList<>();
        try (ResultSet columns = connection.getMetaData().getPrimaryKeys(catalog, schema, table)) {
            while (columns.next()) {
                key.add(columns.getString("COLUMN_NAME"));
            }
        }
        return key;
    }

    /** Includes the invisible columns, which {@code SELECT *} leaves out. */
    private List<Column> columnsOf(String schema, String table) throws SQLException {
        return database.query(
                "SELECT COLUMN_NAME, DATA_TYPE, LENGTH(GENERATION_EXPRESSION) FROM INFORMATION_SCHEMA.COLUMNS"
                        + " WHERE TABLE_SCHEMA = ? AND TABLE_NAME = ? ORDER BY ORDINAL_POSITION",
                row -> Column.of(
                        database.dialect(),
                        row.getString(1),
                        quoted(row.getString(1)),
                        row.getString(2).toLowerCase(Locale.ROOT),
                        row.getInt(3) > 0),
                schema,
                table);
    }

    private List<Table.Reference> referencesTo(@Nullable String catalog, String schema, String table)
            throws SQLException {
        Map<String, Table.Reference> references = new LinkedHashMap<>();
        try (ResultSet columns = connection.getMetaData().getExportedKeys(catalog, schema, table)) {
            while (columns.next()) {
                String from = columns.getString("FKTABLE_NAME");
                String sql = quoted(schemaOf(columns, "FKTABLE")) + "." + quoted(from);
                Table.Reference reference = references.computeIfAbsent(
                        sql + columns.getString("FK_NAME"),
                        key -> new Table.Reference(from, whole(sql), new ArrayList<>(), new ArrayList<>()));
                reference.columns().add(quoted(columns.getString("FKCOLUMN_NAME")));
                reference.targets().add(columns.getString("PKCOLUMN_NAME"));
            }
        }
        return List.copyOf(references.values());
    }

    /** MySQL's drivers call a schema a catalog. */
    private static String schemaOf(ResultSet row, String prefix) throws SQLException {
        return Objects.requireNonNullElse(row.getString(prefix + "_SCHEM"), row.getString(prefix + "_CAT"));
    }

    private String quoted(String name) throws SQLException {
        String quote = connection.getMetaData().getIdentifierQuoteString();
        return quote + name.replace(quote, quote + quote) + quote;
    }
}
