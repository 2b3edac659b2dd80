package dev.fencing.sqlrules.message;

import dev.fencing.finding.Rule;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.context.DeclaredTable;
import java.util.List;

/** The messages about schema changes that weaken a fence. */
public final class SchemaMessages {

    private SchemaMessages() {}

    public static Diagnostic cascade(FencedTable table, TableName parent, String actions) {
        return Diagnostic.of(
                Rule.IndirectWrite,
                "A foreign key to " + parent + " (" + actions + ") writes " + table.name() + " without a fence.",
                table.hasEpochColumn()
                        ? Messages.keepIndirectWrite(table.name().toString())
                        : "Check this SQL together with the Java sources, with a build plugin or the command line. The"
                                + " key can then stay, and the code that changes " + parent + " is checked instead.");
    }

    public static Diagnostic columnChanged(TableName table, String column, String change, String advice) {
        return Diagnostic.of(
                Rule.EpochColumnChanged, "The epoch column " + table + "." + column + " " + change + ".", advice);
    }

    public static Diagnostic valuesComputed(TableName table, String column) {
        return Diagnostic.of(
                Rule.UnverifiableSql,
                "USING gives " + table + "." + column + " a new value in every row, and no fence or guard checks that.",
                "Stop the jobs that write the table during this migration, and allow the statement with a fencing:allow comment.");
    }

    public static Diagnostic tableDropped(DeclaredTable table) {
        if (!table.hasEpochColumn()) {
            return Diagnostic.of(
                    Rule.EpochColumnChanged,
                    "The fenced table " + table.name() + " is dropped.",
                    "Create it again in the same script, or delete its declaration.");
        }
        return Diagnostic.of(
                Rule.EpochColumnChanged,
                "The fenced table " + table.name() + " is dropped, so its stored epochs are lost.",
                "Create it again in the same script, with " + table.epochColumn() + " " + columnType(table)
                        + ", or delete its declaration.");
    }

    public static Diagnostic tableReplaced(FencedTable table) {
        return Diagnostic.of(
                Rule.EpochColumnChanged,
                "The fenced table " + table.name() + " is replaced by a table without " + table.epochColumn() + ".",
                "Give the new table " + table.epochColumn() + " bigint NOT NULL, and copy the epochs into it.");
    }

    public static Diagnostic columnMissing(DeclaredTable table) {
        String kind = table instanceof DeclaredTable.Fenced ? "fenced" : "claim";
        String consequence =
                table instanceof DeclaredTable.Fenced ? "so no write to it can be fenced" : "so no claim has an epoch";
        return Diagnostic.of(
                Rule.EpochColumnMissing,
                "The migrations create the " + kind + " table " + table.name() + " but never add " + table.epochColumn()
                        + ", " + consequence + ".",
                "In a new migration: ALTER TABLE " + table.name() + " ADD COLUMN " + table.epochColumn() + " "
                        + columnType(table) + ";");
    }

    public static Diagnostic keyNotUnique(ClaimTable table, List<String> primaryKey) {
        return Diagnostic.of(
                Rule.RepeatedKey,
                "The declared key (" + String.join(", ", table.declaredKey()) + ") of " + table.name()
                        + " is not unique, because its primary key is (" + String.join(", ", primaryKey)
                        + "). A stale worker can pass its claim check on another job's row.",
                "Declare the primary key as keyColumns and compare it in each claim check, or add a unique constraint.");
    }

    public static Diagnostic columnNullable(DeclaredTable table) {
        return Diagnostic.of(
                Rule.EpochColumnNullable,
                table.name() + "." + table.epochColumn() + " may be NULL, and a row with a NULL epoch "
                        + (table instanceof DeclaredTable.Fenced
                                ? "rejects every fenced write."
                                : "passes no claim check."),
                "Declare it as " + table.epochColumn() + " bigint NOT NULL DEFAULT 0"
                        + "\nIf this migration is already applied, alter the column in a new one.");
    }

    private static String columnType(DeclaredTable table) {
        return table instanceof DeclaredTable.Claims claims && claims.table().hasTicket()
                ? "uuid"
                : "bigint NOT NULL DEFAULT 0";
    }
}
