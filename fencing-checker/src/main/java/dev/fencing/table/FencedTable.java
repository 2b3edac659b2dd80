package dev.fencing.table;

import java.util.Optional;

/**
 * A table whose rows are protected from stale workers.
 *
 * @param name the table
 * @param epochColumn the column that holds the epoch of the row's last writer, in lower case; empty if the transaction
 *     is the fence
 * @param comparison how many writes one execution may make to a row
 * @param sequenceColumn the column that orders the writes of one execution, in lower case
 * @param repository the fully qualified name of the only class that may write the table
 */
public record FencedTable(
        TableName name,
        String epochColumn,
        Comparison comparison,
        Optional<String> sequenceColumn,
        Optional<String> repository,
        Fence fence) {

    public FencedTable {
        if (fence == Fence.TRANSACTION) {
            // Unused settings must not make two declarations of one table differ.
            epochColumn = "";
            comparison = Comparison.STRICT;
            sequenceColumn = Optional.empty();
        }
    }

    /** A table that is fenced by its epoch column. */
    public FencedTable(
            TableName name,
            String epochColumn,
            Comparison comparison,
            Optional<String> sequenceColumn,
            Optional<String> repository) {
        this(name, epochColumn, comparison, sequenceColumn, repository, Fence.EPOCH);
    }

    public boolean hasEpochColumn() {
        return fence == Fence.EPOCH;
    }

    /** What rejects a stale write. */
    public enum Fence {
        /** A predicate on the row's epoch column. */
        EPOCH,
        /** A check of the claim, under the job row's lock, in the writing transaction. */
        TRANSACTION
    }

    /** How a write's epoch must compare with the row's. */
    public enum Comparison {
        /** {@code epoch < token}: one write per row and claim. */
        STRICT,
        /** {@code epoch <= token}: several writes by one execution. */
        REENTRANT
    }
}
