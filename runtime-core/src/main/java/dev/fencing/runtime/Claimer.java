package dev.fencing.runtime;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Carries out the claims of an {@link Arbiter}: scans the queue, takes over expired jobs and creates the tokens. */
record Claimer(Arbiter arbiter, Epochs epochs, Acknowledger acknowledger, JobFilter filter, ClaimScanCursor cursor) {

    private static final Logger LOGGER = System.getLogger(Arbiter.class.getName());

    Optional<Claim> claimOne(ClaimRequest request, Duration lease) throws SQLException {
        List<Claim> claims = claim(request, lease);
        if (claims.isEmpty() && arbiter.takeover().makeClaimable(request.job().orElseThrow())) {
            claims = claim(request.takingOver(), lease);
        }
        return claims.stream().findFirst();
    }

    /** Claims one job only if a single attempt can, without waiting or creating its row. */
    Optional<Claim> claimAtOnce(ClaimRequest request, Duration lease) throws SQLException {
        return claim(request, lease).stream().findFirst();
    }

    List<Claim> claimDue(int limit, String worker, Duration lease) throws SQLException {
        Optional<Instant> scanStart = sweepAndGetScanStart();
        ClaimRequest request = ClaimRequest.ofDue(limit, worker, Arbiter.micros(lease), scanStart, filter);
        List<Claim> claims = claim(request, lease);
        if (scanStart.isEmpty() || claims.size() == limit) {
            return claims;
        }
        ClaimRequest rest = request.fromBeginning(limit - claims.size());
        return claims.isEmpty() ? claim(rest, lease) : claimMore(claims, rest, lease);
    }

    Optional<Claim> completeAndClaimNext(FencingToken done, String worker, Duration lease) throws SQLException {
        ClaimRequest request = ClaimRequest.ofDue(1, worker, Arbiter.micros(lease), sweepAndGetScanStart(), filter);
        done.state().sending();
        List<Claim> claims = claim(request.completing(done), lease);
        if (claims.isEmpty()) {
            // No job was claimed: the completion was refused, an earlier call had already completed the job, or no job
            // is due after the cursor. Repeat the completion alone to find out, then scan the whole queue.
            acknowledger
                    .send(done, connection -> arbiter.statements().completeIfHeld(connection, done))
                    .orThrow();
            claims = claim(request.fromBeginning(1), lease);
        }
        done.state().set(ClaimState.Step.ENDED);
        return claims.stream().findFirst();
    }

    /**
     * Unlocks the expired jobs of paused workers if it is time for that, and returns the due time at which the claim
     * starts to scan. The unlocking can take a second, so it comes first, where it does not use up the new leases.
     */
    private Optional<Instant> sweepAndGetScanStart() throws SQLException {
        return cursor.isSweepDue() && arbiter.takeover().sweep(filter) ? Optional.empty() : cursor.scanStart();
    }

    /**
     * Adds further claims to those already made. A failure is only logged, because an exception would lose the jobs
     * that are already claimed. If the problem persists, the next claim throws.
     */
    private List<Claim> claimMore(List<Claim> claims, ClaimRequest rest, Duration lease) {
        List<Claim> all = new ArrayList<>(claims);
        try {
            all.addAll(claim(rest, lease));
        } catch (SQLException e) {
            LOGGER.log(Level.DEBUG, "Claiming further jobs failed. Returning those already claimed.", e);
        }
        return List.copyOf(all);
    }

    private List<Claim> claim(ClaimRequest request, Duration lease) throws SQLException {
        long sentAt = System.nanoTime();
        List<Route> route = new ArrayList<>(1);
        Jdbc.Work<List<ClaimedJob>> claiming = connection -> {
            List<ClaimedJob> rows = arbiter.dialect().claim(connection, arbiter.jobs(), request);
            if (!rows.isEmpty()) {
                route.add(Route.of(connection, rows.get(0).schema()));
            }
            for (ClaimedJob row : rows) {
                arbiter.takeover().endReplacedClaim(connection, request, row);
            }
            return rows;
        };
        List<ClaimedJob> claimed = arbiter.dialect().claimsInOneStatement(arbiter.jobs(), request)
                ? Jdbc.inOwnStatement(arbiter.dataSource(), claiming)
                : Jdbc.inShortTransaction(arbiter.dataSource(), arbiter.dialect(), lease, claiming);
        if (request.job().isEmpty()) {
            cursor.advance(request, claimed);
        }
        Deadline deadline = Deadline.of(sentAt, lease);
        List<Claim> claims = claimed.stream()
                .map(row -> new Claim(epochs.token(row.job(), row.epoch()), lease, deadline, Optional.of(arbiter)))
                .toList();
        claims.forEach(claim -> claim.token().state().route(route.get(0)));
        request.minInterval()
                .ifPresent(interval ->
                        claims.forEach(claim -> claim.token().state().markAsNamedLease(interval)));
        claims.forEach(claim -> arbiter.listener().claimed(claim.token()));
        return claims;
    }
}
