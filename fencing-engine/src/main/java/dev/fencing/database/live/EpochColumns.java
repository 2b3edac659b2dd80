package dev.fencing.database.live;

import dev.fencing.database.guards.GuardedTable;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.Rule;
import dev.fencing.sql.schema.Column;
import dev.fencing.sql.schema.DataType;
import dev.fencing.sql.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the epoch columns in a live database can hold every epoch. The rules for migrations check statements that
 * change such a column; this class checks the column as it is now.
 */
public final class EpochColumns {

    private EpochColumns() {}

    /**
     * Returns a finding for each declared table that is missing, and for each epoch column whose type is too narrow for
     * a 64-bit value. The epoch column of a claim table must also exist and be {@code NOT NULL}.
     *
     * @param schema the result of parsing the DDL in {@code live}, which gives the column types
     */
    public static List<Finding> check(LiveSchema live, Schema schema) {
        List<Finding> findings = new ArrayList<>();
        live.tables().forEach((declared, found) -> {
            if (found.isEmpty()) {
                findings.add(missingTable(declared));
            }
            found.forEach(table -> findings.addAll(check(declared, table, schema)));
        });
        return List.copyOf(findings);
    }

    private static List<Finding> check(GuardedTable declared, LiveTable table, Schema schema) {
        Optional<LiveColumn> column = table.column(declared.epoch());
        boolean isClaimTable = declared.order() == GuardedTable.Order.COUNTER;
        if (column.isEmpty()) {
            // A missing epoch column is reported here only for a claim table. For a fenced table, the rules for
            // migrations report it.
            return isClaimTable ? List.of(missingClaimEpoch(declared, table)) : List.of();
        }
        List<Finding> findings = new ArrayList<>();
        DataType type = schema.tables(table.tableName()).stream()
                .flatMap(t -> t.column(declared.epoch()).stream())
                .map(Column::type)
                .findFirst()
                .orElse(DataType.UNKNOWN);
        if (!type.holds(DataType.BIGINT)) {
            findings.add(tooNarrow(declared, table, column.get()));
        }
        if (isClaimTable && column.get().nullable()) {
            findings.add(nullableClaimEpoch(declared, table, column.get()));
        }
        return findings;
    }

    private static Finding missingTable(GuardedTable declared) {
        return Finding.of(
                Rule.EpochColumnMissing,
                new FileRange("database/" + declared.name() + ".sql", 0, 0),
                Optional.of(declared.name().toString()),
                "The table " + declared.name() + " does not exist or is not visible to this user.",
                Fix.of("Connect to the database that has it, as a user with access to it."));
    }

    private static Finding missingClaimEpoch(GuardedTable declared, LiveTable table) {
        return table.finding(
                Rule.EpochColumnMissing,
                declared,
                0,
                "CREATE TABLE".length(),
                "The claim table " + table.tableName() + " has no column " + declared.epoch()
                        + ". If its epoch column has another name, declare that name.",
                "ALTER TABLE " + table.tableName() + " ADD COLUMN " + declared.epoch() + " bigint NOT NULL DEFAULT 0;");
    }

    private static Finding tooNarrow(GuardedTable declared, LiveTable table, LiveColumn column) {
        String message = table.tableName() + "." + declared.epoch() + " is " + column.type()
                + ", which cannot hold every 64-bit epoch.";
        return finding(Rule.EpochColumnChanged, declared, table, column, message);
    }

    private static Finding nullableClaimEpoch(GuardedTable declared, LiveTable table, LiveColumn column) {
        String message =
                table.tableName() + "." + declared.epoch() + " may be NULL, and a claim cannot increment a NULL epoch.";
        return finding(Rule.EpochColumnNullable, declared, table, column, message);
    }

    private static Finding finding(
            Rule rule, GuardedTable declared, LiveTable table, LiveColumn column, String message) {
        int start = table.offsetOf(column);
        int end = start + column.ddl(table.quote()).length();
        String remedy = "Declare it as " + declared.epoch() + " bigint NOT NULL DEFAULT 0";
        return table.finding(rule, declared, start, end, message, remedy);
    }
}
