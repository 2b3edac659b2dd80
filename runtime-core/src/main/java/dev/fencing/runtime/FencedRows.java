package dev.fencing.runtime;

import dev.fencing.runtime.internal.jdbc.Identifier;
import dev.fencing.runtime.internal.rows.NamedSql;
import dev.fencing.runtime.internal.rows.TargetRows;
import dev.fencing.runtime.internal.rows.Writers;

/**
 * Describes the rows that a statement writes: the table, its epoch column, the comparison and a condition. The runtime
 * reads these rows to explain an update count of 0.
 *
 * <pre>{@code
 * FencedRows.of("inventory").sharedCounter("job_epoch").where("sku = :sku")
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
        return of(jobs.name())
                .epochColumn(jobs.schema().epochColumn())
                .reentrant()
                .where(jobs.schema().idColumn() + " = :job");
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
        if (sqlCondition.isBlank() || parsed.uses(NamedSql.EPOCH)) {
            throw new IllegalArgumentException(
                    "The condition must select the rows without using :epoch: " + sqlCondition);
        }
        boolean showsOneJob = writers instanceof Writers.Undeclared && parsed.uses(NamedSql.JOB);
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

    TargetRows target() {
        return new TargetRows(table, epochColumn, sequenceColumn, reentrant, condition, writers);
    }

    /** Describes the table and condition, for messages. */
    @Override
    public String toString() {
        return target().toString();
    }
}
