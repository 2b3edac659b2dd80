package dev.fencing.runtime.internal.rows;

import dev.fencing.runtime.FencingToken;

/**
 * The rows that a fenced statement writes, and the statements that read and advance their epochs.
 *
 * @param sequenceColumn empty if writes are not numbered
 * @param condition empty for all rows
 */
public record TargetRows(
        String table,
        String epochColumn,
        String sequenceColumn,
        boolean isReentrant,
        String condition,
        Writers writers) {

    /** Rejects a token whose epoch may not be comparable with the epochs in these rows. */
    public void requireOrderOf(FencingToken token) {
        if (writers.areOrderedBy(token.counter())) {
            return;
        }
        if (writers instanceof Writers.Sharing sharing) {
            throw new IllegalArgumentException(
                    "The rows of " + table + " use shared counter " + sharing.counterName() + ", but " + token
                            + " does not. Build the JobTable of its job or named lease with .sharedCounter(\""
                            + sharing.counterName() + "\").");
        }
        throw new IllegalArgumentException("Cannot bind " + token + ": several jobs may write " + this
                + ". Declare their counter with .sharedCounter(…), or call .ofOneJob() if only one job"
                + " writes each row.");
    }

    public void requireCondition() {
        if (condition.isEmpty()) {
            throw new IllegalArgumentException(
                    "No rows of " + table + " are selected. Add a condition such as .where(\"id = :id\").");
        }
    }

    /**
     * Returns the query that locks the rows and reads their epochs. Without the lock, InnoDB would return the
     * transaction's snapshot, which may lack a newer epoch.
     */
    public NamedSql lockingRead() {
        return NamedSql.parse(read() + " FOR UPDATE");
    }

    /**
     * Returns the query that locks the rows and reads these columns, followed by the epoch. The line break ends any
     * {@code --} comment in the caller's columns.
     */
    public NamedSql lockingRead(String columns) {
        return NamedSql.parse("SELECT " + columns + "\n, " + epochColumn + " FROM " + table + " WHERE "
                + enclosedCondition() + " FOR UPDATE");
    }

    /** Returns the query that locks the rows and finds their greatest epoch. A driver would hold all rows in memory. */
    public NamedSql newest() {
        return NamedSql.parse("SELECT MAX(" + epochColumn + ") FROM (" + read() + " FOR UPDATE) AS locked_rows");
    }

    /** Returns the UPDATE that stores the token's epoch in rows with an older one, and sets their sequence to 0. */
    public NamedSql stamp() {
        return advance(sequenceColumn.isEmpty() ? "" : ", " + sequenceColumn + " = 0");
    }

    /** Returns the query that reads the epochs of the rows without locking them. */
    public NamedSql plainRead() {
        return NamedSql.parse(read());
    }

    private String read() {
        String columns = sequenceColumn.isEmpty() ? epochColumn : epochColumn + ", " + sequenceColumn;
        String where = condition.isEmpty() ? "" : " WHERE " + enclosedCondition();
        return "SELECT " + columns + " FROM " + table + where;
    }

    /**
     * Returns an UPDATE that matches the rows with the token's epoch and changes nothing. Its update count is 0 if the
     * driver counts only changed rows.
     */
    public NamedSql rewriteOwnEpoch() {
        return NamedSql.parse("UPDATE " + table + " SET " + epochColumn + " = :epoch WHERE " + enclosedCondition()
                + " AND " + epochColumn + " = :epoch");
    }

    /** Returns the UPDATE with which {@code EpochReset} raises the rows to a new epoch. */
    public NamedSql moveForward() {
        return advance("");
    }

    private NamedSql advance(String otherAssignments) {
        String isOlder = "(" + epochColumn + " < :epoch OR " + epochColumn + " IS NULL)";
        return NamedSql.parse("UPDATE " + table + " SET " + epochColumn + " = :epoch" + otherAssignments + " WHERE "
                + isOlder + (condition.isEmpty() ? "" : " AND " + enclosedCondition()));
    }

    /**
     * The line break ends any {@code --} comment in the condition, which would hide what follows, such as FOR UPDATE.
     */
    private String enclosedCondition() {
        return "(" + condition + "\n)";
    }

    @Override
    public String toString() {
        return condition.isEmpty() ? table : table + " where " + condition;
    }
}
