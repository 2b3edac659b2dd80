package dev.fencing.sql.tables;

import java.util.Optional;

/**
 * A table whose rows are protected from stale workers.
 *
 * @param name the table
 * @param epochColumn the column that holds the epoch of the row's last writer, in lower case; empty if the table is
 *     fenced by transactions
 * @param comparison whether one execution may write a row once or several times
 * @param sequenceColumn the column that orders the writes of one execution, in lower case
 * @param repository the fully qualified name of the only class that may write the table
 * @param oneJobPerRow whether the user has declared that no two jobs write the same row
 * @param requestsMayWrite whether requests write the table without an annotation; never with an epoch column
 */
public record FencedTable(
        TableName name,
        String epochColumn,
        Comparison comparison,
        Optional<String> sequenceColumn,
        Optional<String> repository,
        Fence fence,
        boolean oneJobPerRow,
        boolean requestsMayWrite) {

    public FencedTable {
        if (fence == Fence.TRANSACTION) {
            // Unused settings must not make two declarations of one table differ.
            epochColumn = "";
            comparison = Comparison.STRICT;
            sequenceColumn = Optional.empty();
        } else {
            requestsMayWrite = false;
        }
    }

    /** Creates a table whose rows any job may write, and a request only through a non-job writer. */
    public FencedTable(
            TableName name,
            String epochColumn,
            Comparison comparison,
            Optional<String> sequenceColumn,
            Optional<String> repository,
            Fence fence) {
        this(name, epochColumn, comparison, sequenceColumn, repository, fence, false, false);
    }

    /** Creates a table that is fenced by its epoch column. */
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

    FencedTable named(TableName other) {
        return new FencedTable(
                other, epochColumn, comparison, sequenceColumn, repository, fence, oneJobPerRow, requestsMayWrite);
    }

    FencedTable withOneJobPerRow() {
        return new FencedTable(
                name, epochColumn, comparison, sequenceColumn, repository, fence, true, requestsMayWrite);
    }

    FencedTable withRequests() {
        return new FencedTable(name, epochColumn, comparison, sequenceColumn, repository, fence, oneJobPerRow, true);
    }

    /** The mechanism that rejects a stale write. */
    public enum Fence {
        /** A predicate on the row's epoch column. */
        EPOCH,
        /** The writing transaction locks the job's row and checks that the claim is still current. */
        TRANSACTION
    }

    /** How a write's epoch must compare with the row's. */
    public enum Comparison {
        /** The row's epoch must be less than the writer's: one write per row and claim. */
        STRICT,
        /** The row's epoch may also equal the writer's, so one execution can write a row several times. */
        REENTRANT
    }
}
