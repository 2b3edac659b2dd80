package dev.fencing.runtime;

import java.util.Optional;

/**
 * Describes the rows that a statement writes: the table, its epoch column, the comparison and a condition. The runtime
 * reads these rows to explain an update count of 0.
 *
 * <pre>{@code
 * FencedRows.of("inventory").where("sku = :sku")
 * }</pre>
 *
 * <p>The condition must be the statement's whole WHERE clause without the epoch predicate. Otherwise a row that the
 * statement excludes looks like a write that the database discarded. Immutable.
 */
@CheckReturnValue
public final class FencedRows {

    private final String table;
    private final String epochColumn;
    private final String sequenceColumn;
    private final boolean reentrant;
    private final String condition;
    private final Writers writers;

    private FencedRows(
            String table,
            String epochColumn,
            String sequenceColumn,
            boolean reentrant,
            String condition,
            Writers writers) {
        this.table = table;
        this.epochColumn = epochColumn;
        this.sequenceColumn = sequenceColumn;
        this.reentrant = reentrant;
        this.condition = condition;
        this.writers = writers;
    }

    /**
     * Describes a table with the epoch column {@code writer_epoch} and strict comparison: one write per row and claim.
     *
     * @throws IllegalArgumentException if the name is not a plain identifier, optionally with a schema
     */
    public static FencedRows of(String table) {
        return new FencedRows(Identifier.table(table), "writer_epoch", "", false, "", new Writers.Undeclared());
    }

    /**
     * Describes the job's row in the job table. An insert is fenced by that row's epoch, because the row that it
     * inserts has none to compare yet.
     */
    static FencedRows ofArbiter(JobTable jobs) {
        return of(jobs.name()).epochColumn(jobs.epochColumn()).reentrant().where(jobs.idColumn() + " = :job");
    }

    /** Returns a copy with this epoch column. */
    public FencedRows epochColumn(String name) {
        return new FencedRows(table, Identifier.column(name), sequenceColumn, reentrant, condition, writers);
    }

    /** Returns a copy that allows repeated writes by one claim: {@code writer_epoch <= :epoch}. */
    public FencedRows reentrant() {
        return new FencedRows(table, epochColumn, sequenceColumn, true, condition, writers);
    }

    /**
     * Returns a copy that orders writes by epoch and sequence number: {@code (writer_epoch, writer_seq) < (:epoch,
     * :seq)}. The parameter {@code :seq} numbers the writes of one claim. A repeated number is rejected, so a retried
     * write is not applied twice.
     */
    public FencedRows sequenceColumn(String name) {
        return new FencedRows(table, epochColumn, Identifier.column(name), reentrant, condition, writers);
    }

    /**
     * Returns a copy that accepts only tokens from this shared counter.
     *
     * @see JobTable.Builder#sharedCounter
     */
    public FencedRows sharedCounter(String name) {
        return writtenBy(new Writers.Sharing(Identifier.table(name)));
    }

    /**
     * Returns a copy which declares that only one job writes each row, so that per-job counters are enough. A condition
     * that uses {@code :job} implies this.
     */
    public FencedRows ofOneJob() {
        return writtenBy(new Writers.OneJob());
    }

    private FencedRows writtenBy(Writers jobs) {
        return new FencedRows(table, epochColumn, sequenceColumn, reentrant, condition, jobs);
    }

    /** Returns a copy with this SQL condition, which may use the statement's parameters except {@code :epoch}. */
    public FencedRows where(String sqlCondition) {
        NamedSql parsed = NamedSql.parse(sqlCondition);
        if (sqlCondition.isBlank() || parsed.uses(FencedStatement.EPOCH)) {
            throw new IllegalArgumentException(
                    "The condition must select the rows without using :epoch: " + sqlCondition);
        }
        boolean showsOneJob = writers instanceof Writers.Undeclared && parsed.uses(FencedStatement.JOB);
        Writers jobs = showsOneJob ? new Writers.OneJob() : writers;
        return new FencedRows(table, epochColumn, sequenceColumn, reentrant, sqlCondition, jobs);
    }

    /** Returns the table name. */
    public String table() {
        return table;
    }

    /** Returns the name of the epoch column. */
    public String epochColumn() {
        return epochColumn;
    }

    Optional<String> sequenceColumn() {
        return sequenceColumn.isEmpty() ? Optional.empty() : Optional.of(sequenceColumn);
    }

    boolean isReentrant() {
        return reentrant;
    }

    /** Rejects a token whose epoch may not be comparable with the epochs in these rows. */
    void requireOrderOf(FencingToken token) {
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

    void requireCondition() {
        if (condition.isEmpty()) {
            throw new IllegalArgumentException(
                    "No rows of " + table + " are selected. Add a condition such as .where(\"id = :id\").");
        }
    }

    /**
     * Returns the query that locks the rows and reads their epochs. Without the lock, InnoDB would return the
     * transaction's snapshot, which may lack a newer epoch.
     */
    NamedSql lockingRead() {
        return NamedSql.parse(read() + " FOR UPDATE");
    }

    /**
     * Returns the query that locks the rows and reads these columns, followed by the epoch. The line break ends any
     * {@code --} comment in the caller's columns.
     */
    NamedSql lockingRead(String columns) {
        return NamedSql.parse("SELECT " + columns + "\n, " + epochColumn + " FROM " + table + " WHERE "
                + enclosedCondition() + " FOR UPDATE");
    }

    /** Returns the UPDATE that stores the token's epoch in rows with an older one, and sets their sequence to 0. */
    NamedSql stamp() {
        return advance(sequenceColumn.isEmpty() ? "" : ", " + sequenceColumn + " = 0");
    }

    /** Returns the query that reads the epochs of the rows without locking them. */
    NamedSql plainRead() {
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
    NamedSql rewriteOwnEpoch() {
        return NamedSql.parse("UPDATE " + table + " SET " + epochColumn + " = :epoch WHERE " + enclosedCondition()
                + " AND " + epochColumn + " = :epoch");
    }

    /** Returns the UPDATE with which {@link EpochReset} raises the rows to a new epoch. */
    NamedSql moveForward() {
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

    /** Describes the table and condition, for messages. */
    @Override
    public String toString() {
        return condition.isEmpty() ? table : table + " where " + condition;
    }
}
