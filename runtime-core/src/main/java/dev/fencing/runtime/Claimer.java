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

    List<Claim> claimDue(int limit, String worker, Duration lease) throws SQLException {
        Optional<Instant> begin = sweepAndBegin();
        ClaimRequest request = ClaimRequest.ofDue(limit, worker, Arbiter.micros(lease), begin, filter);
        List<Claim> claims = claim(request, lease);
        if (begin.isEmpty() || claims.size() == limit) {
            return claims;
        }
        ClaimRequest rest = request.fromBeginning(limit - claims.size());
        return claims.isEmpty() ? claim(rest, lease) : withRest(claims, rest, lease);
    }

    Optional<Claim> completeAndClaimNext(FencingToken done, String worker, Duration lease) throws SQLException {
        ClaimRequest request = ClaimRequest.ofDue(1, worker, Arbiter.micros(lease), sweepAndBegin(), filter);
        done.state().sending();
        List<Claim> claims = claim(request.completing(done), lease);
        if (claims.isEmpty()) {
            // The completion was refused or is a repetition, or the scanned part of the queue was empty.
            acknowledger
                    .send(done, connection -> arbiter.statements().completeIfHeld(connection, done))
                    .orThrow();
            claims = claim(request.fromBeginning(1), lease);
        }
        done.state().set(ClaimState.Step.ENDED);
        return claims.stream().findFirst();
    }

    /** Returns where the scan starts. The sweep comes first, because its wait would shorten new leases. */
    private Optional<Instant> sweepAndBegin() throws SQLException {
        return cursor.isSweepDue() && arbiter.takeover().sweep(filter) ? Optional.empty() : cursor.begin();
    }

    /** Ignores a failure, so that the jobs already claimed are not lost. A lasting one recurs in the next claim. */
    private List<Claim> withRest(List<Claim> claims, ClaimRequest rest, Duration lease) {
        List<Claim> all = new ArrayList<>(claims);
        try {
            all.addAll(claim(rest, lease));
        } catch (SQLException e) {
            LOGGER.log(Level.DEBUG, "Claiming further jobs failed. Returning those already claimed.", e);
        }
        return List.copyOf(all);
    }

    private List<Claim> claim(ClaimRequest request, Duration lease) throws SQLException {
        long asked = System.nanoTime();
        List<Route> route = new ArrayList<>(1);
        Jdbc.Work<List<ClaimedJob>> claiming = connection -> {
            List<ClaimedJob> rows = arbiter.dialect().claim(connection, arbiter.jobs(), request);
            if (!rows.isEmpty()) {
                route.add(Route.of(connection, rows.get(0).schema()));
            }
            for (ClaimedJob row : rows) {
                arbiter.takeover().replaced(connection, request, row);
            }
            return rows;
        };
        List<ClaimedJob> claimed = arbiter.dialect().claimsInOneStatement(arbiter.jobs(), request)
                ? Jdbc.inOwnStatement(arbiter.dataSource(), claiming)
                : Jdbc.inShortTransaction(arbiter.dataSource(), arbiter.dialect(), lease, claiming);
        if (request.job().isEmpty()) {
            cursor.found(request, claimed);
        }
        Deadline deadline = Deadline.of(asked, lease);
        List<Claim> claims = claimed.stream()
                .map(row -> new Claim(epochs.token(row.job(), row.epoch()), lease, deadline, Optional.of(arbiter)))
                .toList();
        claims.forEach(claim -> claim.token().state().route(route.get(0)));
        if (request.isNamedLease()) {
            claims.forEach(claim -> claim.token().state().markAsNamedLease());
        }
        claims.forEach(claim -> arbiter.listener().claimed(claim.token()));
        return claims;
    }
}
