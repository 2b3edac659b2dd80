package dev.fencing.rule.context;

import dev.fencing.table.ClaimTable;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableName;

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
