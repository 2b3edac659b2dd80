package dev.fencing.sqlrules.context;

import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;

/** A fenced table, whose rows are protected, or a claim table, which issues the epochs. */
public sealed interface DeclaredTable {

    TableName name();

    String epochColumn();

    default boolean hasEpochColumn() {
        return !(this instanceof Fenced fenced) || fenced.table().hasEpochColumn();
    }

    record Fenced(FencedTable table) implements DeclaredTable {
        @Override
        public TableName name() {
            return table.name();
        }

        @Override
        public String epochColumn() {
            return table.epochColumn();
        }
    }

    record Claims(ClaimTable table) implements DeclaredTable {
        @Override
        public TableName name() {
            return table.name();
        }

        @Override
        public String epochColumn() {
            return table.epochColumn();
        }
    }
}
