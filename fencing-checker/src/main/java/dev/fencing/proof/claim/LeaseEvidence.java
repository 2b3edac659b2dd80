package dev.fencing.proof.claim;

import dev.fencing.table.ClaimTable;
import dev.fencing.table.TableOptions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What one write shows about whether the lease column holds an expiry or a heartbeat. */
public enum LeaseEvidence {
    /** A claim stores the present time together with a claimed status or a holder. */
    CLAIMS_AT_PRESENT,
    /** It stores a future time. */
    STORES_FUTURE,
    /** A claim stores the caller's value, and takes a held row only some time after the stored one. */
    WAITS_FOR_TIMEOUT,
    /** It stores the caller's value, which may be either. */
    STORES_UNKNOWN,
    /** It stores the present time, as a heartbeat does, but also a holder that ends its lease early. */
    STORES_PRESENT;

    /** Returns the kind of lease that the strongest evidence shows. The constants are in that order. */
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

    /** @param before the states of the rows that the write changes */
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
