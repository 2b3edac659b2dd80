package dev.fencing.database.migrations;

import dev.fencing.input.file.MigrationStep;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.schema.Table;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.TableOptions;
import dev.fencing.sqlrules.check.SqlRules;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which of some tables the migrations create, and with which columns. */
public record CreatedTables(List<Schema> schemas) {

    /** Parses the migrations that concern these tables. */
    public static CreatedTables in(List<List<MigrationStep>> histories, List<TableName> tables) {
        String names = tables.stream()
                .map(table -> '"' + table.name() + '"')
                .distinct()
                .collect(Collectors.joining(","));
        SqlRules checker = new SqlRules(TableOptions.parse(names, ""));
        return new CreatedTables(histories.stream()
                .map(history -> checker.schemaAfter(
                        history.stream().map(MigrationStep::migration).toList()))
                .toList());
    }

    public boolean has(TableName table) {
        return definitions(table).findAny().isPresent();
    }

    /** Whether a table is created, and certainly without this column. */
    boolean lacks(TableName table, String column) {
        return definitions(table).anyMatch(Table::columnsKnown)
                && schemas.stream()
                        .flatMap(schema -> schema.tables(table).stream())
                        .allMatch(each -> each.column(column).isEmpty());
    }

    private Stream<Table> definitions(TableName table) {
        return schemas.stream().flatMap(schema -> schema.tables(table).stream()).filter(Table::created);
    }
}
