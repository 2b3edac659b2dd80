package dev.fencing.proof.claim;

import dev.fencing.proof.OperandParser;
import dev.fencing.proof.Scope;
import dev.fencing.table.ClaimTable;
import java.util.List;
import java.util.Set;

/** Decides whether the columns that join a write to its locking query identify the locked row. */
final class JoinKey {

    /** The physical row addresses of PostgreSQL, Oracle, SQLite, H2 and MySQL. */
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

    /** Without a declared key, any column that has no other role is assumed to be unique. */
    boolean mayInclude(String column) {
        return !List.of(table.epochColumn(), table.statusColumn(), table.leaseColumn())
                .contains(column);
    }

    /**
     * Whether only the locked row matches. A column of a composite key need not be joined if both statements require it
     * to have the same value.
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
        rejected = identifies ? List.of() : candidates;
        return identifies;
    }

    /** Returns the columns of the last join, if they did not identify the row. */
    List<String> rejected() {
        return rejected;
    }

    /** Only a literal or a named parameter means the same in both places. */
    private boolean isFixed(String column, List<Equality> inWrite, List<Equality> inQuery) {
        return inWrite.stream()
                .filter(each -> each.column().equals(column))
                .filter(each -> StatusValue.literal(each.value()).isPresent()
                        || new OperandParser(scope).read(each.value()).token().isPresent())
                .anyMatch(each -> inQuery.stream().anyMatch(each::isSameAs));
    }
}
