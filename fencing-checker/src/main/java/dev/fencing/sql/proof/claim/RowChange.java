package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.OperandParser;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.writes.Assignment;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes how the SET clause of a write changes a claim table's row: its status, its lease and its holder (the column
 * that names the worker).
 */
record RowChange(ClaimTable table, Scope scope, List<Assignment> assignments) {

    RowChange {
        assignments = assignments.stream()
                .filter(each -> scope.isTarget(each.qualifier().stream().toList()))
                .filter(each -> !keeps(each, scope))
                .toList();
    }

    /** Whether the assignment sets a column to itself, as in {@code SET status = status}. */
    static boolean keeps(Assignment assignment, Scope scope) {
        Tokens value = assignment.value();
        return (value.size() == 1 ? !scope.epochNames().isEpochVariable(assignment.column()) : value.is(1, "."))
                && scope.isColumn(TermParser.parse(value), assignment.column());
    }

    Stream<Assignment> to(String column) {
        return assignments.stream()
                .filter(each -> !column.isEmpty() && each.column().equals(column));
    }

    StatusValue status() {
        return to(table.statusColumn())
                .map(each -> StatusValue.of(each.value(), table, scope))
                .max(Comparator.naturalOrder())
                .orElse(StatusValue.KEPT);
    }

    /**
     * Whether the write may start or extend a lease. Even {@code SET locked_at = now()} may, because the lease column
     * may hold the time of the last heartbeat. The exception is a write that also clears the worker's name, as with
     * {@code locked_by = NULL}.
     */
    boolean setsLease() {
        boolean releases = assignments.stream().anyMatch(each -> isHolder(each) && isCleared(each.value()));
        return to(table.leaseColumn())
                .anyMatch(each ->
                        !isCleared(each.value()) && !(releases && timeOf(each).isNowOrEarlier()));
    }

    boolean setsFutureLease() {
        return to(table.leaseColumn()).anyMatch(each -> timeOf(each).mayBeLater());
    }

    boolean setsLeaseToPresent(ClaimSetting setting) {
        return to(table.leaseColumn())
                .anyMatch(
                        each -> (timeOf(each).isNowOrEarlier() && !timeOf(each).hasDuration())
                                || setting.isPresentTime(each.value()));
    }

    /**
     * Returns the assignments with a literal in place of each parameter that is bound to a constant status or to an
     * empty value such as NULL. For example, {@code status = :s} may become {@code status = 'DONE'}.
     */
    static List<Assignment> inlined(List<Assignment> assignments, ClaimTable table, ClaimSetting setting) {
        return assignments.stream()
                .map(each -> new Assignment(
                        each.qualifier(),
                        each.column(),
                        inlined(each.column(), each.value(), table, setting),
                        each.added()))
                .toList();
    }

    static Tokens inlined(String column, Tokens value, ClaimTable table, ClaimSetting setting) {
        Tokens literal = setting.inlined(value, table);
        return column.equals(table.statusColumn()) || isCleared(literal) ? literal : value;
    }

    /**
     * Whether the write may assign the job to another worker, as {@code SET owner = :me} does. With {@code WHERE owner
     * = :me} it does not, because the job already belongs to that worker.
     */
    boolean setsHolder(List<Equality> required) {
        return assignments.stream()
                .filter(each -> isHolder(each) && !isCleared(each.value()))
                .anyMatch(each -> required.stream()
                        .noneMatch(equality -> equality.column().equals(each.column())
                                && equality.value()
                                        .asWritten()
                                        .equals(each.value().asWritten())));
    }

    /**
     * Whether the write may store the claiming worker's name in this column, so that {@code column IS NULL} may mean
     * that no worker holds the job. Always false if the write sets the status, because then only the status shows
     * whether a job is held.
     */
    boolean mayStoreHolder(String column) {
        return status() == StatusValue.KEPT
                && to(column)
                        .anyMatch(each -> !isCleared(each.value())
                                && (isHolder(each)
                                        || (setsLease()
                                                && new OperandParser(scope)
                                                        .parse(each.value())
                                                        .epoch()
                                                        .isPresent())));
    }

    boolean changesHolder() {
        return assignments.stream().anyMatch(this::isHolder);
    }

    RelativeTime timeOf(Assignment assignment) {
        return RelativeTimeParser.parse(assignment.value(), scope, value -> false);
    }

    private boolean isHolder(Assignment assignment) {
        if (table.hasTicket() && assignment.column().equals(table.epochColumn())) {
            return true;
        }
        return HolderColumns.isOne(table, assignment.column());
    }

    static boolean isCleared(Tokens expression) {
        Tokens value = StatusValue.withoutCast(expression);
        return value.size() == 1
                && (value.is(0, "NULL")
                        || StatusValue.literal(value)
                                .filter(text -> text.matches("|0|-infinity|epoch|19\\d\\d-.*"))
                                .isPresent());
    }

    /** Returns the status that the write stores, without quotes, if it is a literal that does not count as held. */
    Optional<String> freeStatus() {
        return to(table.statusColumn())
                .map(each -> StatusValue.withoutCast(each.value()))
                .filter(value -> status() == StatusValue.FREE
                        && value.size() == 1
                        && StatusValue.literal(value).isPresent())
                .map(value -> value.get(0).value())
                .findFirst();
    }
}
