package dev.fencing.sql.proof.claim;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What the earlier steps of a {@link Protocol} have stored in a job's row.
 *
 * @param status in the form of {@link StatusValue#normalize}
 * @param columns the other columns whose value is known: a literal in the same form, {@link #NULL} or {@link #OTHER}
 */
record JobRow(String status, RowState.Lease lease, Map<String, String> columns) {

    /** Normalised literals are in lower case, so none equals this or {@link #OTHER}. */
    static final String NULL = "NULL";

    /** Any value but NULL. As a status, it is one that no statement names. */
    static final String OTHER = "OTHER";

    JobRow(String status, RowState.Lease lease) {
        this(status, lease, Map.of());
    }

    JobRow with(RowState.Lease other) {
        return new JobRow(status, other, columns);
    }

    /** Keeps only the columns on which both rows agree. */
    JobRow join(JobRow other) {
        Map<String, String> common = new HashMap<>(columns);
        common.entrySet().retainAll(other.columns.entrySet());
        return new JobRow(status, lease, common);
    }

    /** Returns the states in which a test can pass. It rules out none of those by which a statement is judged alone. */
    static Predicate<RowState> test(Predicate<JobRow> test) {
        return row -> row.job().map(test::test).orElse(true);
    }

    /** Returns the states in which a column's value is unknown, or passes a test. */
    static Predicate<RowState> test(Optional<String> column, Predicate<String> value) {
        Optional<String> name = column.map(JobRow::nameOf);
        return test(job -> name.map(job.columns::get).map(value::test).orElse(true));
    }

    /** Returns a name that a column shares with its attribute, because SQL and JPQL can write the same table. */
    static String nameOf(String column) {
        return column.replace("_", "");
    }
}
