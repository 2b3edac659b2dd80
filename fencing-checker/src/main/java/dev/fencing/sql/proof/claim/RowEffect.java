package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.writes.Assignment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One way in which a statement changes a job's row.
 *
 * @param status the status that it stores, as in {@link JobRow}; empty if it keeps the status
 * @param spelling that status as the statement writes it
 * @param columns the other columns that it assigns, each with its value if that is known
 * @param dropsEpoch whether the row no longer has the holder's epoch or ticket
 */
record RowEffect(
        Optional<String> status,
        String spelling,
        Optional<RowState.Lease> lease,
        Map<String, Optional<String>> columns,
        boolean dropsEpoch,
        boolean deletes) {

    static final RowEffect DELETE = new RowEffect(Optional.empty(), "", Optional.empty(), Map.of(), true, true);

    /** Returns an effect for each status that an update may store. */
    static List<RowEffect> of(RowChange change, boolean dropsEpoch) {
        ClaimTable table = change.table();
        Map<String, Optional<String>> columns = new HashMap<>();
        change.assignments().stream()
                .filter(each ->
                        !List.of(table.statusColumn(), table.leaseColumn()).contains(each.column()))
                .forEach(each -> columns.put(JobRow.nameOf(each.column()), value(change, each)));
        Optional<RowState.Lease> lease =
                change.to(table.leaseColumn()).map(each -> lease(change, each)).findFirst();
        RowEffect keeping = new RowEffect(Optional.empty(), "", lease, columns, dropsEpoch, false);
        List<RowEffect> effects = change.to(table.statusColumn())
                .flatMap(each -> StatusValue.outcomes(each.value(), change.scope()))
                .map(value -> StatusValue.of(value, table, change.scope()) == StatusValue.KEPT
                        ? keeping
                        : new RowEffect(
                                Optional.of(literal(value).orElse(JobRow.OTHER)),
                                spelling(value),
                                lease,
                                columns,
                                dropsEpoch,
                                false))
                .toList();
        return effects.isEmpty() ? List.of(keeping) : effects;
    }

    JobRow apply(JobRow row) {
        Map<String, String> values = new HashMap<>(row.columns());
        columns.forEach((column, value) ->
                value.ifPresentOrElse(known -> values.put(column, known), () -> values.remove(column)));
        return new JobRow(status.orElse(row.status()), lease.orElse(row.lease()), values);
    }

    private static String spelling(Tokens value) {
        return value.size() == 1 && literal(value).isPresent() ? value.get(0).value() : "";
    }

    private static Optional<String> value(RowChange change, Assignment assignment) {
        if (assignment.value().isEmpty()) {
            return Optional.empty();
        }
        boolean isTime = change.timeOf(assignment).base() == RelativeTime.Base.DATABASE_CLOCK;
        return literal(assignment.value()).or(() -> isTime ? Optional.of(JobRow.OTHER) : Optional.empty());
    }

    private static Optional<String> literal(Tokens value) {
        Tokens plain = StatusValue.withoutCast(value);
        return plain.size() == 1 && plain.is(0, "NULL") ? Optional.of(JobRow.NULL) : StatusValue.literal(value);
    }

    /** A lease that may be running counts as running, because it can expire at any time. */
    private static RowState.Lease lease(RowChange change, Assignment assignment) {
        if (literal(assignment.value()).equals(Optional.of(JobRow.NULL))) {
            return RowState.Lease.NULL;
        }
        boolean endsNow = change.table().leaseKind() == ClaimTable.LeaseKind.EXPIRY
                && change.timeOf(assignment).isNowOrEarlier();
        return endsNow || RowChange.isCleared(assignment.value()) ? RowState.Lease.EXPIRED : RowState.Lease.RUNNING;
    }
}
