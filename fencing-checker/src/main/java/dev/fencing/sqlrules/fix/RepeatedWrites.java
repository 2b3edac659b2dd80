package dev.fencing.sqlrules.fix;

import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.FencedTable.Comparison;

/** Tells the fixes how a table treats a second write of one row by the same claim. */
public final class RepeatedWrites {
    private RepeatedWrites() {}

    public static boolean areRefusedBy(FencedTable table) {
        return table.hasEpochColumn()
                && table.comparison() == Comparison.STRICT
                && table.sequenceColumn().isEmpty();
    }

    /** Returns the table as it will be once it is declared reentrant. */
    public static FencedTable allowedIn(FencedTable table) {
        return with(table, Comparison.REENTRANT);
    }

    /** Returns the table as if it were strict. */
    public static FencedTable refusedIn(FencedTable table) {
        return with(table, Comparison.STRICT);
    }

    private static FencedTable with(FencedTable table, Comparison comparison) {
        return new FencedTable(
                table.name(),
                table.epochColumn(),
                comparison,
                table.sequenceColumn(),
                table.repository(),
                table.fence());
    }
}
