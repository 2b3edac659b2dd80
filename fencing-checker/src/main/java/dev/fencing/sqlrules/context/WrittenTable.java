package dev.fencing.sqlrules.context;

import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import java.util.Optional;

/**
 * A declared table that a statement writes, with the names that the statement uses for it. These may differ from the
 * declared names if the statement writes through a view, a synonym or a former name of the table.
 *
 * @param name the table name in the statement
 * @param epochColumn the name of the epoch column in that table or view; empty if a view hides the column
 */
public record WrittenTable(DeclaredTable declared, TableName name, Optional<String> epochColumn) {

    /**
     * The name used for an epoch column that a view does not expose. No condition can refer to this name, so no write
     * through that view is proved to be fenced.
     */
    private static final String HIDDEN = " ";

    static WrittenTable direct(DeclaredTable table) {
        return new WrittenTable(table, table.name(), Optional.of(table.epochColumn()));
    }

    /** Whether the statement uses a name other than the declared one. */
    public boolean hasOtherName() {
        return !name.equals(declared.name());
    }

    /**
     * Returns a copy of the declaration with the table name and epoch column name that the statement uses, such as
     * those of a view. The proof must look for these names.
     */
    public FencedTable rename(FencedTable table) {
        return new FencedTable(
                name,
                epochColumn.orElse(HIDDEN),
                table.comparison(),
                table.sequenceColumn(),
                table.repository(),
                table.fence());
    }

    /**
     * Returns a copy of a claim table's declaration with the table name and epoch column name that the statement uses.
     */
    public ClaimTable rename(ClaimTable table) {
        return hasOtherName() ? table.renamed(name, epochColumn.orElse(HIDDEN)) : table;
    }
}
