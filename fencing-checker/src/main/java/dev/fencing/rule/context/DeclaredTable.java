package dev.fencing.rule.context;

import dev.fencing.table.ClaimTable;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableName;

/** A declared table: one whose rows are protected, or the arbiter that hands the epochs out. */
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
