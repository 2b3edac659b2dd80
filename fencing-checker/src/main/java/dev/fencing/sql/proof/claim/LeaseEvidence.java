package dev.fencing.sql.proof.claim;

import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.TableOptions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What one write suggests about the meaning of a claim table's lease column. The column holds either an expiry (the
 * time when the lease ends) or a heartbeat (the time when the holder last reported).
 */
public enum LeaseEvidence {
    /**
     * The write claims a job and sets the lease column to the current time, as in {@code SET status = 'RUNNING',
     * locked_at = now()}. The column therefore holds a heartbeat.
     */
    CLAIMS_AT_PRESENT,
    /**
     * The write sets the lease column to a future time, such as {@code now() + INTERVAL '1 minute'}. The column
     * therefore holds an expiry.
     */
    STORES_FUTURE,
    /**
     * The write sets the lease column to a value of unknown meaning, but takes a held row only after a timeout, as in
     * {@code WHERE locked_at < now() - :timeout}. This suggests a heartbeat.
     */
    WAITS_FOR_TIMEOUT,
    /** The write sets the lease column to a value, such as a parameter, that may be an expiry or a heartbeat. */
    STORES_UNKNOWN,
    /**
     * The write sets the lease column to the current time. This suggests a heartbeat, but only weakly: a holder may
     * also end its lease early by setting the expiry to the current time.
     */
    STORES_PRESENT;

    /**
     * Returns whether the table's lease column holds an expiry or a heartbeat. Unless the table's declaration specifies
     * this, the strongest evidence in {@code seen} decides; the constants of this enum are declared from strongest to
     * weakest.
     */
    public static ClaimTable.LeaseKind kindOf(ClaimTable table, Set<LeaseEvidence> seen) {
        if (table.leaseKind() != ClaimTable.LeaseKind.UNKNOWN) {
            return table.leaseKind();
        }
        LeaseEvidence strongest = seen.stream().min(Comparator.naturalOrder()).orElse(STORES_UNKNOWN);
        if (strongest != CLAIMS_AT_PRESENT && table.leaseColumn().equals(TableOptions.LEASE_COLUMN)) {
            return ClaimTable.LeaseKind.EXPIRY;
        }
        return switch (strongest) {
            case CLAIMS_AT_PRESENT, WAITS_FOR_TIMEOUT, STORES_PRESENT -> ClaimTable.LeaseKind.HEARTBEAT;
            case STORES_FUTURE -> ClaimTable.LeaseKind.EXPIRY;
            case STORES_UNKNOWN -> ClaimTable.LeaseKind.UNKNOWN;
        };
    }

    /**
     * Returns what a write suggests about the lease column, or empty if it starts or renews no lease.
     *
     * @param before the states that a row can be in before the write changes it
     */
    static Optional<LeaseEvidence> of(RowChange change, List<RowState> before, ClaimSetting setting) {
        ClaimTable table = change.table();
        StatusValue status = change.status();
        boolean staysFree = status == StatusValue.KEPT
                && !change.setsHolder(List.of())
                && before.stream().allMatch(row -> row.hasFreeStatus(table));
        if (!change.setsLease() || status == StatusValue.FREE || staysFree) {
            return Optional.empty();
        }
        if (change.setsFutureLease()) {
            return Optional.of(STORES_FUTURE);
        }
        if (change.setsLeaseToPresent(setting)) {
            return Optional.of(
                    status == StatusValue.CLAIMED || change.setsHolder(List.of()) ? CLAIMS_AT_PRESENT : STORES_PRESENT);
        }
        Set<RowState.Lease> taken = before.stream()
                .filter(row -> !row.hasFreeStatus(table) && !row.vacant() && row.lease() != RowState.Lease.NULL)
                .map(RowState::lease)
                .collect(Collectors.toSet());
        return Optional.of(taken.equals(Set.of(RowState.Lease.EXPIRED)) ? WAITS_FOR_TIMEOUT : STORES_UNKNOWN);
    }
}
