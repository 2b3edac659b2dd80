package dev.fencing.sql.proof.claim;

import dev.fencing.sql.proof.OperandParser;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.tables.ClaimTable;
import java.util.List;
import java.util.Set;

/**
 * Decides whether a write selects only rows that a query has locked. In {@code UPDATE jobs … WHERE id IN (SELECT id
 * FROM jobs … FOR UPDATE)}, that is so if the join column {@code id} is the table's key.
 */
final class JoinKey {

    /** The pseudo-columns that identify a row in PostgreSQL, Oracle, SQLite, H2 and MySQL. */
    private static final Set<String> ROW_IDS = Set.of("ctid", "rowid", "_rowid_", "_rowid");

    private final ClaimTable table;
    private final Scope scope;
    private List<String> rejected = List.of();

    JoinKey(ClaimTable table, Scope scope) {
        this.scope = scope;
        this.table = table;
    }

    boolean isDeclared() {
        return !table.declaredKey().isEmpty();
    }

    /**
     * Whether the column may be part of the table's key: any column but the epoch, status and lease. If the table
     * declares no key, every such column is assumed to be unique.
     */
    boolean mayInclude(String column) {
        return !List.of(table.epochColumn(), table.statusColumn(), table.leaseColumn())
                .contains(column);
    }

    /**
     * Whether joining the write to its locking query on the {@code joined} columns matches only the locked row. A
     * column of a composite key need not be joined if both statements require the same value for it, as with
     * {@code queue = 'mail'}.
     *
     * @param inWrite the equalities that the write requires
     * @param inQuery the equalities that the locking query requires
     */
    boolean identifies(List<String> joined, List<Equality> inWrite, List<Equality> inQuery) {
        List<String> candidates = joined.stream().filter(this::mayInclude).toList();
        if (candidates.isEmpty()) {
            return false;
        }
        boolean identifies = candidates.stream().anyMatch(ROW_IDS::contains)
                || table.declaredKey().stream()
                        .allMatch(column -> joined.contains(column) || isFixed(column, inWrite, inQuery));
        // A write that compares its key has another fault, even if the origin of that key is unknown.
        boolean comparesKey = inWrite.stream().map(Equality::column).toList().containsAll(table.declaredKey());
        rejected = identifies || comparesKey ? List.of() : candidates;
        return identifies;
    }

    /**
     * Returns the join columns from the last call of {@link #identifies}, if it returned false because they are not the
     * table's key. They are shown in the finding's message.
     */
    List<String> rejected() {
        return rejected;
    }

    /**
     * Whether the write and the locking query both require the column to equal the same literal or named parameter.
     * Other expressions might have a different value in each of them.
     */
    private boolean isFixed(String column, List<Equality> inWrite, List<Equality> inQuery) {
        return inWrite.stream()
                .filter(each -> each.column().equals(column))
                .filter(each -> StatusValue.literal(each.value()).isPresent()
                        || new OperandParser(scope).parse(each.value()).epoch().isPresent())
                .anyMatch(each -> inQuery.stream().anyMatch(each::isSameAs));
    }
}
