package dev.fencing.proof.claim;

import dev.fencing.table.ClaimTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A state that a row of a claim table can have before a write. There are few, so a condition is described by the states
 * that it admits.
 *
 * @param status its claimed status; empty for every other status, and in a table without statuses
 * @param expected whether the status equals a value that the caller supplies
 * @param vacant whether a column in which the write stores a holder is NULL
 * @param ownEpoch whether the epoch equals one that the caller supplies
 */
record RowState(Optional<String> status, Lease lease, boolean expected, boolean vacant, boolean ownEpoch) {

    enum Lease {
        NULL,
        /** In the past by more than any timeout. */
        EXPIRED,
        /** In the past by less than a timeout: an expiry has ended, but a heartbeat is fresh. */
        JUST_PASSED,
        /** Expired by the caller's clock, which may be ahead of the database's. */
        EXPIRED_FOR_CALLER,
        RUNNING
    }

    static List<RowState> all(ClaimTable table) {
        List<Optional<String>> statuses = new ArrayList<>();
        statuses.add(Optional.empty());
        table.claimedStatuses().forEach(status -> statuses.add(Optional.of(StatusValue.normalize(status))));
        List<RowState> states = new ArrayList<>();
        for (Optional<String> status : statuses) {
            for (Lease lease : Lease.values()) {
                for (int flags = 0; flags < 8; flags++) {
                    states.add(new RowState(status, lease, (flags & 1) != 0, (flags & 2) != 0, (flags & 4) != 0));
                }
            }
        }
        return states;
    }

    boolean hasFreeStatus(ClaimTable table) {
        return table.hasStatus() && status.isEmpty();
    }

    /** Whether it is certain that nobody holds the row. */
    boolean isFree(ClaimTable table) {
        return hasFreeStatus(table)
                || lease == Lease.EXPIRED
                || (lease == Lease.JUST_PASSED && !table.hasHeartbeat())
                || (!table.hasStatus() && lease == Lease.NULL);
    }

    /** Whether nothing suggests that the row is free. */
    boolean isHeld(ClaimTable table) {
        return !hasFreeStatus(table)
                && (lease == Lease.RUNNING || (lease == Lease.JUST_PASSED && table.hasHeartbeat()))
                && !vacant;
    }

    /** Whether a claim may take the row. A mistake here only ends a lease early, since the epoch still rises. */
    boolean isClaimable(ClaimTable table) {
        return !isHeld(table) || expected;
    }
}
