package dev.fencing.proof.claim;

import dev.fencing.proof.OperandParser;
import dev.fencing.proof.Scope;
import dev.fencing.proof.TermParser;
import dev.fencing.sql.Tokens;
import dev.fencing.table.ClaimTable;
import dev.fencing.write.Assignment;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the assignments of a write do to the status, lease and holder of a claim table's row. */
record RowChange(ClaimTable table, Scope scope, List<Assignment> assignments) {

    /** The usual names of the holder's column, for a table that declares none. */
    private static final Pattern HOLDER = Pattern.compile(
            "((lease|lock|claim|current|assigned)_?)?(worker|owner|holder|keeper|leader|claimant|who)(_?(id|name))?"
                    + "|(locked|claimed|leased|held|owned|picked|taken|reserved|acquired)_?by|assigned_?to");

    RowChange {
        assignments = assignments.stream()
                .filter(each -> scope.isTarget(each.qualifier().stream().toList()))
                .filter(each -> !keeps(each, scope))
                .toList();
    }

    /** Whether a column is assigned to itself. */
    static boolean keeps(Assignment assignment, Scope scope) {
        Tokens value = assignment.value();
        return (value.size() == 1 ? !scope.tokens().names(assignment.column()) : value.is(1, "."))
                && scope.isColumn(TermParser.read(value), assignment.column());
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

    /** Whether the lease may run afterwards. The current time counts, since the column may hold a heartbeat. */
    boolean setsLease() {
        boolean releases = assignments.stream().anyMatch(each -> isHolder(each) && isCleared(each.value()));
        return to(table.leaseColumn())
                .anyMatch(each ->
                        !isCleared(each.value()) && !(releases && moment(each).isNowOrEarlier()));
    }

    boolean setsFutureLease() {
        return to(table.leaseColumn()).anyMatch(each -> moment(each).mayBeLater());
    }

    boolean setsLeaseToPresent(ClaimSetting setting) {
        return to(table.leaseColumn())
                .anyMatch(
                        each -> (moment(each).isNowOrEarlier() && !moment(each).hasDuration())
                                || setting.isPresentTime(each.value()));
    }

    /** Replaces the parameters that are bound to a constant status or to NULL with their literals. */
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

    /** Whether it stores a holder other than one that the condition requires the row to have already. */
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
     * Whether NULL in the column may mean that nobody holds the row. Where a status is set, only the status says so.
     */
    boolean mayStoreHolder(String column) {
        return status() == StatusValue.KEPT
                && to(column)
                        .anyMatch(each -> !isCleared(each.value())
                                && (isHolder(each)
                                        || (setsLease()
                                                && new OperandParser(scope)
                                                        .read(each.value())
                                                        .token()
                                                        .isPresent())));
    }

    boolean stores(String column, Tokens value) {
        return to(column).anyMatch(each -> Equality.key(each.value()).equals(Equality.key(value)));
    }

    private RelativeTime moment(Assignment assignment) {
        return RelativeTimeParser.read(assignment.value(), scope, value -> false);
    }

    private boolean isHolder(Assignment assignment) {
        return table.holderColumn()
                .map(assignment.column()::equals)
                .orElseGet(() -> HOLDER.matcher(assignment.column()).matches());
    }

    private static boolean isCleared(Tokens expression) {
        Tokens value = StatusValue.withoutCast(expression);
        return value.size() == 1
                && (value.is(0, "NULL")
                        || StatusValue.literal(value)
                                .filter(text -> text.matches("|0|-infinity|epoch|19\\d\\d-.*"))
                                .isPresent());
    }
}
