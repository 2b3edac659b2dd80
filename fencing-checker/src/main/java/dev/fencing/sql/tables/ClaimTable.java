package dev.fencing.sql.tables;

import java.util.List;
import java.util.Optional;

/**
 * A table of jobs or leases that workers claim. It serialises the claims, and so acts as the arbiter.
 *
 * @param epochColumn the counter that each claim increments, in lower case
 * @param statusColumn the status column in lower case; {@link #NONE} if only the lease shows whether a row is claimed
 * @param claimedStatuses the statuses of a claimed job
 * @param leaseColumn the expiry time or last heartbeat, in lower case; {@link #NONE} if claims do not expire
 * @param declaredKey the columns that identify a job, in lower case; empty if they are not declared
 * @param holderColumn the column that names the holder, in lower case, if it is declared
 * @param hasTicket whether {@code epochColumn} holds a random value for each claim, which has no order
 */
public record ClaimTable(
        TableName name,
        String epochColumn,
        String statusColumn,
        List<String> claimedStatuses,
        String leaseColumn,
        List<String> declaredKey,
        Optional<String> holderColumn,
        LeaseKind leaseKind,
        boolean hasTicket) {

    /** What the lease column holds. A proof treats an unknown kind as an expiry. */
    public enum LeaseKind {
        UNKNOWN,
        EXPIRY,
        HEARTBEAT
    }

    /** Creates a table that counts its claims, with the default key, no holder column and an unknown kind of lease. */
    public ClaimTable(
            TableName name, String epochColumn, String statusColumn, List<String> claimedStatuses, String leaseColumn) {
        this(
                name,
                epochColumn,
                statusColumn,
                claimedStatuses,
                leaseColumn,
                List.of(),
                Optional.empty(),
                LeaseKind.UNKNOWN,
                false);
    }

    /** Declares that the table has no such column. An empty name means the same. */
    public static final String NONE = "-";

    public ClaimTable {
        declaredKey = List.copyOf(declaredKey);
        statusColumn = statusColumn.isEmpty() ? NONE : statusColumn;
        leaseColumn = leaseColumn.isEmpty() ? NONE : leaseColumn;
        claimedStatuses = statusColumn.equals(NONE) ? List.of() : List.copyOf(claimedStatuses);
    }

    public boolean hasStatus() {
        return !statusColumn.equals(NONE) && !claimedStatuses.isEmpty();
    }

    public boolean hasLease() {
        return !leaseColumn.equals(NONE);
    }

    /** Returns the columns that identify a job: the declared ones, or else {@code id}. */
    public List<String> keyColumns() {
        return declaredKey.isEmpty() ? List.of("id") : declaredKey;
    }

    /** Returns the same table with these key columns. */
    public ClaimTable withKey(List<String> columns) {
        return new ClaimTable(
                name,
                epochColumn,
                statusColumn,
                claimedStatuses,
                leaseColumn,
                columns,
                holderColumn,
                leaseKind,
                hasTicket);
    }

    /** Returns the same table with this holder column. */
    public ClaimTable withHolder(Optional<String> column) {
        return new ClaimTable(
                name,
                epochColumn,
                statusColumn,
                claimedStatuses,
                leaseColumn,
                declaredKey,
                column,
                leaseKind,
                hasTicket);
    }

    /** Returns the same table with this kind of lease. */
    public ClaimTable withLease(LeaseKind kind) {
        return new ClaimTable(
                name,
                epochColumn,
                statusColumn,
                claimedStatuses,
                leaseColumn,
                declaredKey,
                holderColumn,
                kind,
                hasTicket);
    }

    /** Returns the same table with a ticket or a counter in its epoch column. */
    public ClaimTable withTicket(boolean ticket) {
        return new ClaimTable(
                name,
                epochColumn,
                statusColumn,
                claimedStatuses,
                leaseColumn,
                declaredKey,
                holderColumn,
                leaseKind,
                ticket);
    }

    /** Returns the table as a view or synonym exposes it. */
    public ClaimTable renamed(TableName as, String epoch) {
        return new ClaimTable(
                as, epoch, statusColumn, claimedStatuses, leaseColumn, declaredKey, holderColumn, leaseKind, hasTicket);
    }

    public boolean hasHeartbeat() {
        return leaseKind == LeaseKind.HEARTBEAT;
    }
}
