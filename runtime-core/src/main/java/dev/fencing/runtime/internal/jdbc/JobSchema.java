package dev.fencing.runtime.internal.jdbc;

import java.util.Optional;
import java.util.Set;

/**
 * The names in a job table. They have been validated, and can be put into SQL as they are.
 *
 * @param sharedCounter the sequence or table from which all jobs draw their epochs, if any
 */
public record JobSchema(
        String name,
        String idColumn,
        String statusColumn,
        String epochColumn,
        String leaseColumn,
        String runAtColumn,
        String workerColumn,
        Statuses statuses,
        Optional<String> sharedCounter) {

    /** The values of the status column. */
    public record Statuses(String pending, String claimed, String done, String failed) {}

    public String claimedStatus() {
        return statuses.claimed();
    }

    public boolean isDone(String status) {
        return status.equals(statuses.done());
    }

    public boolean isEnded(String status) {
        return isDone(status) || status.equals(statuses.failed());
    }

    /** The name of the index on the leases, without a schema. */
    public String leaseIndex() {
        return name.substring(name.indexOf('.') + 1) + "_held";
    }

    public Set<String> columns() {
        return Set.of(idColumn, statusColumn, epochColumn, leaseColumn, runAtColumn, workerColumn);
    }

    /**
     * Replaces placeholders such as {@code {jobs}}, {@code {id}} and {@code {claimed}} with this table's names. They
     * let each statement be written as readable SQL in one piece.
     */
    public String sql(String statement) {
        return statement
                .replace("{jobs}", name)
                .replace("{id}", idColumn)
                .replace("{status}", statusColumn)
                .replace("{epoch}", epochColumn)
                .replace("{lease}", leaseColumn)
                .replace("{run_at}", runAtColumn)
                .replace("{worker}", workerColumn)
                .replace("{pending}", "'" + statuses.pending() + "'")
                .replace("{claimed}", "'" + statuses.claimed() + "'")
                .replace("{done}", "'" + statuses.done() + "'")
                .replace("{failed}", "'" + statuses.failed() + "'")
                .replace("{counter}", sharedCounter.orElse(""));
    }

    /**
     * As {@link #sql(String)}, and replaces {@code {limit}} with a literal, so that the planner knows the row count.
     */
    public String sql(String statement, int limit) {
        return sql(statement).replace("{limit}", Integer.toString(limit));
    }

    @Override
    public String toString() {
        return name;
    }
}
