package dev.fencing.database.live;

import dev.fencing.database.guards.GuardedTable;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.Rule;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A fenced table or claim table as it exists in a live database.
 *
 * @param schema the schema as the database spells it; empty if the database has no schemas
 * @param name the table name as the database spells it
 * @param quote the character with which the database quotes identifiers
 */
record LiveTable(String schema, String name, String quote, List<LiveColumn> columns, List<LiveKey> keys) {

    LiveTable {
        columns = List.copyOf(columns);
        keys = List.copyOf(keys);
    }

    TableName tableName() {
        return schema.isEmpty() ? TableName.of(name) : TableName.of(schema, name);
    }

    Optional<LiveColumn> column(String columnName) {
        return columns.stream().filter(c -> c.hasName(columnName)).findFirst();
    }

    LiveDefinition definition() {
        List<String> lines = new ArrayList<>();
        columns.forEach(column -> lines.add("    " + column.ddl(quote)));
        keys.forEach(key -> lines.add("    " + key.ddl(quote)));
        String schemaPrefix = schema.isEmpty() ? "" : LiveColumn.quoted(schema, quote) + ".";
        String sql = "CREATE TABLE " + schemaPrefix + LiveColumn.quoted(name, quote) + " (\n"
                + String.join(",\n", lines) + "\n)";
        return new LiveDefinition("table", schema, name, sql);
    }

    /** Returns the offset at which a column is declared in the {@code CREATE TABLE} text of {@link #definition()}. */
    int offsetOf(LiveColumn column) {
        return definition().sql().indexOf("\n    " + column.ddl(quote)) + 5;
    }

    /** Returns a finding at a range of its {@link #definition()}. */
    Finding finding(Rule rule, GuardedTable declared, int start, int end, String message, String remedy) {
        Optional<String> table = Optional.of(declared.name().toString());
        return Finding.of(rule, new FileRange(definition().path(), start, end), table, message, Fix.of(remedy));
    }
}
