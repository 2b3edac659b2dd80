package dev.fencing.sql.proof.claim;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the statuses of jobs that wait for a worker from those of jobs that have ended, by what the claims ask for. */
final class WaitingStatuses {

    private final List<Move> claims;
    private final Set<Move> selective;
    private final Map<String, Boolean> known = new HashMap<>();

    /** @param named the statuses, other than held ones, that any statement names */
    WaitingStatuses(List<Move> claims, Set<String> named) {
        this.claims = claims;
        this.selective = claims.stream()
                .filter(claim -> named.stream().anyMatch(status -> asksFor(claim, status)))
                .collect(Collectors.toSet());
    }

    /**
     * With {@code status = 'new' OR lease < now()}, a claim can take a job of any status, but only a new one waits. If
     * a claim asks for no status, as with {@code status <> 'done'}, all that it can take do.
     */
    boolean contains(String status) {
        return known.computeIfAbsent(
                status,
                key -> claims.stream()
                        .anyMatch(claim -> selective.contains(claim)
                                ? asksFor(claim, status)
                                : !leases(claim, status).isEmpty()));
    }

    /** Whether a claim asks for a status by name. */
    boolean isAskedFor(String status) {
        return claims.stream().anyMatch(claim -> asksFor(claim, status));
    }

    private static boolean asksFor(Move claim, String status) {
        return !leases(claim, JobRow.OTHER).containsAll(leases(claim, status));
    }

    private static List<RowState.Lease> leases(Move claim, String status) {
        return Stream.of(RowState.Lease.NULL, RowState.Lease.EXPIRED, RowState.Lease.RUNNING)
                .filter(lease -> claim.mayFind(new JobRow(status, lease)))
                .toList();
    }
}
