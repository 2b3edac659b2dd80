package dev.fencing.migration;

import dev.fencing.guard.GuardDialect;
import dev.fencing.guard.GuardState;
import dev.fencing.guard.GuardVersion;
import dev.fencing.guard.GuardedTable;
import dev.fencing.guard.ScriptedGuard;
import dev.fencing.input.file.Step;
import dev.fencing.table.TableName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one database lacks after the existing migrations.
 *
 * @param tables the statements that add the lease table and epoch columns, each ending with a semicolon
 * @param guards the statements that replace and drop guards, each ending with the dialect's delimiter
 * @param summary a phrase for each change
 */
public record Changes(String dialect, String tables, String guards, List<String> summary) {

    /**
     * Compares the declarations with the result of the migrations.
     *
     * @param declared the tables to guard
     * @param histories the alternative sequences of migrations; what one of them does counts as done
     */
    public static Changes of(
            String dialect, List<GuardedTable> declared, String leaseTable, List<List<Step>> histories) {
        GuardDialect generator = GuardDialect.named(dialect);
        List<List<Step>> own =
                histories.stream().map(history -> Step.on(dialect, history)).toList();
        List<String> summary = new ArrayList<>();
        StringBuilder tables = new StringBuilder();
        TableName lease = TableName.parse(leaseTable).orElseThrow();
        CreatedTables created = CreatedTables.in(
                own,
                Stream.concat(Stream.of(lease), declared.stream().map(GuardedTable::name))
                        .toList());
        if (!created.has(lease)) {
            tables.append("\n-- Never delete a row: it holds the lease's epoch.\n")
                    .append(LeaseTable.create(leaseTable, dialect) + ";\n");
            summary.add("creates " + leaseTable);
        }
        for (GuardedTable table : declared) {
            epochColumns(table).forEach((column, exact) -> {
                if (created.lacks(table.name(), column)) {
                    tables.append("\nALTER TABLE " + generator.tableName(table) + " ADD COLUMN "
                            + generator.columnName(column, exact) + " BIGINT DEFAULT 0 NOT NULL;\n");
                    summary.add("adds " + table.name() + "." + column);
                }
            });
        }
        return new Changes(dialect, tables.toString(), guards(dialect, declared, own, summary), List.copyOf(summary));
    }

    /** Returns the changes as a script for Flyway or the database's client. */
    String asScript() {
        return MigrationTarget.HEADER
                + tables
                + (guards.isEmpty()
                        ? ""
                        : "\n" + GuardDialect.named(dialect).asScript(guards).stripLeading());
    }

    public boolean isEmpty() {
        return summary.isEmpty();
    }

    /** Returns the columns that a table's guards read, each with its spelling if it was declared in quotes. */
    private static Map<String, Optional<String>> epochColumns(GuardedTable table) {
        Map<String, Optional<String>> columns = new LinkedHashMap<>();
        if (table.order() != GuardedTable.Order.TRANSACTION) {
            columns.put(table.epoch(), table.spelling().epochColumn());
            table.sequence()
                    .ifPresent(column -> columns.put(column, table.spelling().sequenceColumn()));
        }
        return columns;
    }

    private static String guards(
            String dialect, List<GuardedTable> declared, List<List<Step>> histories, List<String> summary) {
        GuardDialect generator = GuardDialect.named(dialect);
        List<GuardState> states = histories.stream()
                .map(history -> GuardState.after(
                        history.stream().flatMap(step -> step.texts().stream()).toList()))
                .toList();
        StringBuilder sql = new StringBuilder();
        List<ScriptedGuard> needed = new ArrayList<>();
        for (GuardedTable table : declared) {
            GuardState expected = GuardState.generated(table, dialect, GuardVersion.CURRENT);
            needed.addAll(expected.guards());
            if (states.stream().noneMatch(state -> state.includes(expected))) {
                sql.append(generator.install(table, GuardVersion.CURRENT));
                summary.add("guards " + table.name());
            }
        }
        // These would go on refusing the writes to a table that is no longer declared.
        List<ScriptedGuard> obsolete = states.stream()
                .flatMap(state -> state.guards().stream())
                .filter(guard -> guard.exists()
                        && guard.function().isPresent() == dialect.equals("postgresql")
                        && needed.stream().noneMatch(guard::isSameTrigger))
                .toList();
        // They are dropped first, because one on a renamed table may have the name of a new guard.
        sql.insert(
                0,
                obsolete.stream()
                        .map(guard -> "\n" + guard.drop() + generator.delimiter() + "\n")
                        .distinct()
                        .collect(Collectors.joining()));
        obsolete.stream()
                .map(ScriptedGuard::table)
                .distinct()
                .map(table -> declared.stream().anyMatch(each -> each.name().matches(table))
                        ? "drops outdated guards of " + table
                        : "REMOVES the guards of " + table + ", which is no longer declared")
                .forEach(summary::add);
        return sql.toString();
    }
}
