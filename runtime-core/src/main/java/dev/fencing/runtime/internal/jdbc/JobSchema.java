package dev.fencing.runtime.internal.jdbc;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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
        StringBuilder sql = new StringBuilder(2 * statement.length());
        int done = 0;
        for (int open = statement.indexOf('{'); open >= 0; open = statement.indexOf('{', open + 1)) {
            int end = statement.indexOf('}', open) + 1;
            String value = end == 0 ? null : valueOf(statement.substring(open, end));
            if (value != null) {
                sql.append(statement, done, open).append(value);
                done = end;
            }
        }
        return sql.append(statement, done, statement.length()).toString();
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

    private @Nullable String valueOf(String placeholder) {
        return switch (placeholder) {
            case "{jobs}" -> name;
            case "{id}" -> idColumn;
            case "{status}" -> statusColumn;
            case "{epoch}" -> epochColumn;
            case "{lease}" -> leaseColumn;
            case "{run_at}" -> runAtColumn;
            case "{worker}" -> workerColumn;
            case "{pending}" -> "'" + statuses.pending() + "'";
            case "{claimed}" -> "'" + statuses.claimed() + "'";
            case "{done}" -> "'" + statuses.done() + "'";
            case "{failed}" -> "'" + statuses.failed() + "'";
            case "{counter}" -> sharedCounter.orElse("");
            default -> null;
        };
    }
}
