package dev.fencing.database.migrations;

import dev.fencing.database.guards.GuardDialect;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.guards.LockWait;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What one database lacks after the existing migrations.
 *
 * @param tables the statements that add the lease table and epoch columns, each ending with a semicolon
 * @param altered the tables that get a column
 * @param summary a phrase for each change
 */
public record PendingChanges(
        String dialect,
        LeaseChanges lease,
        CounterChanges counters,
        String tables,
        List<GuardedTable> altered,
        GuardChanges guards,
        List<String> summary) {

    /**
     * Compares the declarations with the result of the migrations.
     *
     * @param declared the tables to guard
     * @param isGone whether another table may lose its guards
     * @param needsLeases whether a missing lease table is to be created
     * @param histories the alternative sequences of migrations; what one of them does counts as done
     */
    public static PendingChanges of(
            String dialect,
            List<GuardedTable> declared,
            ModeChoice modes,
            Predicate<TableName> isGone,
            String leaseTable,
            boolean needsLeases,
            List<String> counterNames,
            List<List<MigrationStep>> histories) {
        GuardDialect generator = GuardDialect.named(dialect);
        List<List<MigrationStep>> own = histories.stream()
                .map(history -> MigrationStep.on(dialect, history))
                .toList();
        List<String> summary = new ArrayList<>();
        LeaseChanges missing = LeaseChanges.of(dialect, leaseTable, own);
        boolean hasLeases = needsLeases || missing.table().isEmpty();
        LeaseChanges lease = hasLeases ? missing : LeaseChanges.NONE;
        summary.addAll(lease.summary());
        StringBuilder tables = new StringBuilder();
        CreatedTables created =
                CreatedTables.in(own, declared.stream().map(GuardedTable::name).toList());
        Set<GuardedTable> altered = new LinkedHashSet<>();
        for (GuardedTable table : declared) {
            epochColumns(table).forEach((column, exact) -> {
                if (created.lacks(table.name(), column)) {
                    tables.append("\n" + addColumn(generator, table, column, exact) + "\n");
                    altered.add(table);
                    summary.add("adds " + table.name() + "." + column);
                }
            });
        }
        List<String> stored = Stream.concat(
                        Stream.of(CounterChanges.newest(leaseTable, "lease_epoch"))
                                .filter(any -> hasLeases),
                        declared.stream()
                                .filter(table -> table.order() != GuardedTable.Order.TRANSACTION
                                        && !created.lacks(table.name(), table.epoch()))
                                .map(table -> CounterChanges.newest(
                                        generator.tableName(table),
                                        generator.columnName(
                                                table.epoch(), table.spelling().epochColumn()))))
                .toList();
        CounterChanges counters = CounterChanges.of(dialect, counterNames, stored, own);
        counters.created().forEach(name -> summary.add("creates the counter " + name));
        if (counters.created().isEmpty()) {
            tables.insert(0, lease.table());
        }
        GuardChanges guards = GuardChanges.of(dialect, declared, modes, isGone, own);
        summary.addAll(guards.summary());
        return new PendingChanges(
                dialect, lease, counters, tables.toString(), List.copyOf(altered), guards, List.copyOf(summary));
    }

    /**
     * Drops the guards of the tables that are gone, and leaves everything that an instance with Fencing still needs.
     */
    public static PendingChanges removal(
            String dialect, Predicate<TableName> isGone, List<List<MigrationStep>> histories) {
        List<List<MigrationStep>> own = histories.stream()
                .map(history -> MigrationStep.on(dialect, history))
                .toList();
        GuardChanges guards = GuardChanges.of(dialect, List.of(), ModeChoice.NONE, isGone, own);
        return new PendingChanges(
                dialect,
                LeaseChanges.NONE,
                CounterChanges.of(dialect, List.of(), List.of(), own),
                "",
                List.of(),
                guards,
                guards.summary());
    }

    /** Returns the statements that add a table's epoch columns, for a user who has to run them. */
    public static List<String> addEpochColumns(String dialect, GuardedTable table) {
        return epochColumns(table).entrySet().stream()
                .map(column -> addColumn(GuardDialect.named(dialect), table, column.getKey(), column.getValue()))
                .toList();
    }

    /** Returns the changes as a script for Flyway or the database's client. */
    String asScript() {
        List<GuardedTable> locked = Stream.concat(altered.stream(), guards.locked().stream())
                .distinct()
                .toList();
        String guardScript = guards.sql().isEmpty()
                ? ""
                : "\n" + generator().asScript(guards.sql()).stripLeading();
        // The index comes last, because its lock stops renewals until the commit.
        String schemaChanges = tables + guardScript + lease.index();
        LockWait wait = schemaChanges.isEmpty()
                ? LockWait.NONE
                : generator().lockWait(locked, guards.exclusive() || !altered.isEmpty(), ";");
        return MigrationTarget.HEADER + countersAlone() + wait.around(schemaChanges) + guards.switches();
    }

    /**
     * Returns the new counters. They read the lease table, so a new one is created here, and not with the other tables.
     */
    String countersAlone() {
        return counters.created().isEmpty() ? "" : lease.table() + counters.sql();
    }

    /** Returns the lease table's index, for a transaction of its own. */
    String indexAlone() {
        return generator().lockWait(List.of(), false, ";").around(lease.index());
    }

    /** Returns the changes to tables, for a transaction of their own. */
    String tablesAlone() {
        return generator().lockWait(altered, true, ";").around(tables);
    }

    /** Returns the changes to guards, for a transaction of their own. */
    String guardsAlone() {
        return generator()
                .lockWait(guards.locked(), guards.exclusive(), generator().delimiter())
                .around(guards.sql());
    }

    private GuardDialect generator() {
        return GuardDialect.named(dialect);
    }

    public boolean isEmpty() {
        return summary.isEmpty();
    }

    private static String addColumn(GuardDialect generator, GuardedTable table, String column, Optional<String> exact) {
        return "ALTER TABLE " + generator.tableName(table) + " ADD COLUMN " + generator.columnName(column, exact)
                + " BIGINT DEFAULT 0 NOT NULL;";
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
}
