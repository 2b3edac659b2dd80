package dev.fencing.sql.proof.claim;

import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.RowLock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A state that a row of a claim table can be in before a write. There are few enough states to list them all, so a
 * WHERE condition is analysed by finding the states in which it can be true.
 *
 * @param status the row's status if it marks the job as claimed; empty for any other status, or if the table has no
 *     status column
 * @param expected whether the status equals a parameter of unknown value, as in {@code status = :expected}
 * @param vacant whether the column in which the write stores the job's holder is NULL
 * @param ownEpoch whether the row's epoch equals the epoch that the writer passes, as in {@code epoch = :epoch}
 * @param job what else is known, if a {@link Protocol} has led to this state
 */
record RowState(
        Optional<String> status,
        Lease lease,
        boolean expected,
        boolean vacant,
        boolean ownEpoch,
        Optional<JobRow> job) {

    enum Lease {
        NULL,
        /** The time in the lease column is in the past by more than any timeout, so the lease has certainly ended. */
        EXPIRED,
        /**
         * The time in the lease column is in the past, but by less than a timeout. If the column holds an expiry, the
         * lease has ended; if it holds a heartbeat, the lease is still running.
         */
        JUST_PASSED,
        /** The lease has expired by the application's clock, which may be ahead of the database's clock. */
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
                    states.add(new RowState(
                            status, lease, (flags & 1) != 0, (flags & 2) != 0, (flags & 4) != 0, Optional.empty()));
                }
            }
        }
        return states;
    }

    boolean mayHaveNullStatus() {
        return status.isEmpty()
                && job.map(each -> each.status().equals(JobRow.NULL)).orElse(true);
    }

    /** Whether the job has not been freed or ended. Its lease may have expired. */
    boolean isClaimed(ClaimTable table) {
        return table.hasStatus() ? status.isPresent() : lease != Lease.NULL;
    }

    /** Whether a row that its transaction holds in this way can be in this state. */
    boolean fits(RowLock lock, ClaimTable table) {
        return lock == RowLock.NONE || (ownEpoch && (lock == RowLock.BY_EPOCH || isClaimed(table)));
    }

    boolean hasFreeStatus(ClaimTable table) {
        return table.hasStatus() && status.isEmpty();
    }

    /** Whether it is certain that no worker holds the job, judging by its status and lease. */
    boolean isFree(ClaimTable table) {
        return hasFreeStatus(table)
                || lease == Lease.EXPIRED
                || (lease == Lease.JUST_PASSED && !table.hasHeartbeat())
                || (!table.hasStatus() && lease == Lease.NULL);
    }

    /**
     * Whether a worker evidently holds the job: its lease is running, its status does not mark it as free, and the
     * column that names the worker is not NULL. If these signs disagree, a row may be neither held nor {@link #isFree
     * free}.
     */
    boolean isHeld(ClaimTable table) {
        return !hasFreeStatus(table)
                && (lease == Lease.RUNNING || (lease == Lease.JUST_PASSED && table.hasHeartbeat()))
                && !vacant;
    }

    /**
     * Whether a claim may take a row in this state. The test is lenient, because a claim that wrongly takes a held row
     * only ends a lease early: it still raises the epoch, which fences out the previous holder.
     */
    boolean isClaimable(ClaimTable table) {
        return !isHeld(table) || expected;
    }

    /** Forgets which values earlier steps have set to NULL. */
    RowState withoutNulls() {
        return new RowState(
                status,
                lease,
                expected,
                vacant,
                ownEpoch,
                job.filter(each -> !each.status().equals(JobRow.NULL))
                        .map(each -> new JobRow(each.status(), Lease.RUNNING)));
    }
}
