package dev.fencing.runtime;

import java.util.Optional;

/**
 * The rows that a statement writes, named so that a count of 0 can be explained: the table, its epoch column, how
 * epochs are compared, and a condition that picks the rows.
 *
 * <pre>{@code
 * FencedRows.of("inventory").where("sku = :sku")
 * }</pre>
 *
 * <p>The condition is the WHERE clause of the statement without its epoch predicate: all of it, or a row that the rest
 * of it excludes is taken for one that the database would not let be written. Immutable.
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
     * Rows of a table whose epoch column is {@code writer_epoch}, with strict comparison: each row is written once per
     * claim.
     *
     * @throws IllegalArgumentException if the name is not a plain identifier, with or without its schema
     */
    public static FencedRows of(String table) {
        return new FencedRows(Identifier.table(table), "writer_epoch", "", false, "", new Writers.Unsaid());
    }

    /** The row that serialises the claims: what fences an insert, where there is no row of its own yet. */
    static FencedRows ofArbiter(JobTable jobs) {
        return of(jobs.name()).epochColumn(jobs.epochColumn()).reentrant().where(jobs.idColumn() + " = :job");
    }

    /** The same rows, with the epoch in this column. */
    public FencedRows epochColumn(String name) {
        return new FencedRows(table, Identifier.column(name), sequenceColumn, reentrant, condition, writers);
    }

    /** The same rows, written as often as one claim likes: {@code writer_epoch <= :epoch}. */
    public FencedRows reentrant() {
        return new FencedRows(table, epochColumn, sequenceColumn, true, condition, writers);
    }

    /**
     * The same rows, written in the order of (epoch, sequence number): {@code (writer_epoch, writer_seq) < (:epoch,
     * :seq)}. The statement's parameter {@code :seq} numbers the writes of one claim; a number that a repeated run
     * gives again is refused, so a write is not applied twice.
     */
    public FencedRows sequenceColumn(String name) {
        return new FencedRows(table, epochColumn, Identifier.column(name), reentrant, condition, writers);
    }

    /**
     * The same rows, written by jobs that share this counter; a token of any other is refused.
     *
     * @see JobTable.Builder#sharedCounter
     */
    public FencedRows sharedCounter(String name) {
        return writtenBy(new Writers.Sharing(Identifier.table(name)));
    }

    /**
     * The same rows, each of which one job alone writes, so that the job's own counter is enough. Rows that the
     * condition picks by {@code :job} are so without being told.
     */
    public FencedRows ofOneJob() {
        return writtenBy(new Writers.OneJob());
    }

    private FencedRows writtenBy(Writers jobs) {
        return new FencedRows(table, epochColumn, sequenceColumn, reentrant, condition, jobs);
    }

    /** The rows that this SQL condition picks; it may use the statement's named parameters, and not {@code :epoch}. */
    public FencedRows where(String sqlCondition) {
        NamedSql parsed = NamedSql.parse(sqlCondition);
        if (sqlCondition.isBlank() || parsed.uses(FencedStatement.EPOCH)) {
            throw new IllegalArgumentException(
                    "The condition must select the rows without using :epoch: " + sqlCondition);
        }
        boolean showsOneJob = writers instanceof Writers.Unsaid && parsed.uses(FencedStatement.JOB);
        Writers jobs = showsOneJob ? new Writers.OneJob() : writers;
        return new FencedRows(table, epochColumn, sequenceColumn, reentrant, sqlCondition, jobs);
    }

    /** The table's name. */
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

    /** Refuses a token whose epoch may have no order among those that are written to the rows. */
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

    /** Reads the epochs of the rows and locks them; a plain read would see InnoDB's snapshot. */
    NamedSql lockingRead() {
        return NamedSql.parse(read() + " FOR UPDATE");
    }

    /**
     * Locks the rows and reads these columns, followed by the epoch. Line breaks end any comment in the caller's SQL.
     */
    NamedSql lockingRead(String columns) {
        return NamedSql.parse("SELECT " + columns + "\n, " + epochColumn + " FROM " + table + " WHERE (" + condition
                + "\n) FOR UPDATE");
    }

    /** Stores the epoch in the rows that are behind it, and restarts their sequence numbers. */
    NamedSql stamp() {
        return advance(sequenceColumn.isEmpty() ? "" : ", " + sequenceColumn + " = 0");
    }

    /** Reads the epochs of the rows as the transaction sees them. */
    NamedSql plainRead() {
        return NamedSql.parse(read());
    }

    private String read() {
        String columns = sequenceColumn.isEmpty() ? epochColumn : epochColumn + ", " + sequenceColumn;
        String where = condition.isEmpty() ? "" : " WHERE " + condition;
        return "SELECT " + columns + " FROM " + table + where;
    }

    /** Writes the own epoch over itself: changes nothing, and shows whether the driver counts that. */
    NamedSql rewriteOwnEpoch() {
        return NamedSql.parse("UPDATE " + table + " SET " + epochColumn + " = :epoch WHERE (" + condition + ") AND "
                + epochColumn + " = :epoch");
    }

    /** Moves the rows that are behind to the epoch. */
    NamedSql moveForward() {
        return advance("");
    }

    private NamedSql advance(String otherAssignments) {
        String behind = "(" + epochColumn + " < :epoch OR " + epochColumn + " IS NULL)";
        return NamedSql.parse("UPDATE " + table + " SET " + epochColumn + " = :epoch" + otherAssignments + " WHERE "
                + behind + (condition.isEmpty() ? "" : " AND (" + condition + "\n)"));
    }

    /** The rows in words. */
    @Override
    public String toString() {
        return condition.isEmpty() ? table : table + " where " + condition;
    }
}
