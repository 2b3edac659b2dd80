package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.jdbc.Route;
import dev.fencing.runtime.internal.jdbc.TableHome;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.ClaimScanCursor;
import dev.fencing.runtime.internal.store.ClaimedJob;
import dev.fencing.runtime.internal.store.Claims;
import dev.fencing.runtime.internal.store.Epochs;
import dev.fencing.runtime.internal.store.JobStatements;
import dev.fencing.runtime.internal.takeover.Takeover;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/** Makes claims: scans the queue, takes over expired jobs and creates the tokens. */
public final class Claimer {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.Arbiter");

    private final DataSource dataSource;
    private final Dialect dialect;
    private final Epochs epochs;
    private final JobStatements statements;
    private final FencingListener listener;
    private final Takeover takeover;
    private final ClaimScanCursor cursor = new ClaimScanCursor();

    public Claimer(JobStore store, Takeover takeover) {
        this.dataSource = store.dataSource();
        this.dialect = store.dialect();
        this.epochs = store.epochs();
        this.statements = store.statements();
        this.listener = store.listener();
        this.takeover = takeover;
    }

    public Optional<Lease> claimOne(ClaimRequest request, Duration lease) throws SQLException {
        List<Lease> claims = claim(request, lease);
        if (claims.isEmpty() && takeover.makeClaimable(request.job().orElseThrow())) {
            claims = claim(request.takingOver(), lease);
        }
        return claims.stream().findFirst();
    }

    /** Claims one job only if a single attempt can, without waiting or creating its row. */
    public Optional<Lease> claimAtOnce(ClaimRequest request, Duration lease) throws SQLException {
        return claim(request, lease).stream().findFirst();
    }

    /** Takes a name over for an operator, who runs nothing under the claim and may get no connection from the pool. */
    Optional<FencingToken> takeOverOn(Connection held, ClaimRequest request, Duration lease) throws SQLException {
        Claims claims = Claims.of(dialect);
        Jdbc.Work<Optional<FencingToken>> work = connection -> {
            List<ClaimedJob> rows = claims.claim(connection, epochs.jobs(), request);
            return !rows.isEmpty() && takeover.endReplacedClaim(connection, request, rows.get(0))
                    ? Optional.of(epochs.token(rows.get(0).job(), rows.get(0).epoch(), request.ticket()))
                    : Optional.empty();
        };
        return claims.claimsInOneStatement(epochs.jobs(), request)
                ? work.run(held)
                : OwnWork.inShortTransaction(held, dialect, lease, work);
    }

    /** Claims a name whose row does not exist yet. */
    Optional<Lease> create(ClaimRequest request, Duration lease, long above) throws SQLException {
        return issue(
                        request,
                        lease,
                        true,
                        connection -> Claims.of(dialect).create(connection, epochs.jobs(), request, above))
                .stream()
                .findFirst();
    }

    public List<Lease> claimDue(int limit, String worker, Duration lease) throws SQLException {
        Optional<Instant> scanStart = sweepAndGetScanStart();
        ClaimRequest request = ClaimRequest.ofDue(limit, worker, ClaimRequest.micros(lease), scanStart);
        List<Lease> claims = claim(request, lease);
        if (scanStart.isEmpty() || claims.size() == limit) {
            return claims;
        }
        ClaimRequest rest = request.fromBeginning(limit - claims.size());
        return claims.isEmpty() ? claim(rest, lease) : claimMore(claims, rest, lease);
    }

    /**
     * Unlocks the expired jobs of paused workers if it is time for that, and returns the due time at which the claim
     * starts to scan. The unlocking can take a second, so it comes first, where it does not use up the new leases.
     */
    private Optional<Instant> sweepAndGetScanStart() throws SQLException {
        return cursor.isSweepDue() && takeover.sweep() ? Optional.empty() : cursor.scanStart();
    }

    /**
     * Adds further claims to those already made. A failure is only logged, because an exception would lose the jobs
     * that are already claimed. If the problem persists, the next claim throws.
     */
    private List<Lease> claimMore(List<Lease> claims, ClaimRequest rest, Duration lease) {
        List<Lease> all = new ArrayList<>(claims);
        try {
            all.addAll(claim(rest, lease));
        } catch (SQLException e) {
            LOGGER.log(Level.DEBUG, "Claiming further jobs failed. Returning those already claimed.", e);
        }
        return List.copyOf(all);
    }

    private List<Lease> claim(ClaimRequest request, Duration lease) throws SQLException {
        Claims claims = Claims.of(dialect);
        return issue(
                request,
                lease,
                claims.claimsInOneStatement(epochs.jobs(), request),
                connection -> claims.claim(connection, epochs.jobs(), request));
    }

    private List<Lease> issue(
            ClaimRequest request, Duration lease, boolean isOneStatement, Jdbc.Work<List<ClaimedJob>> statement)
            throws SQLException {
        long sentAt = System.nanoTime();
        List<Route> route = new ArrayList<>(1);
        List<TableHome> home = new ArrayList<>(1);
        Jdbc.Work<List<ClaimedJob>> claiming = connection -> {
            List<ClaimedJob> rows = statement.run(connection);
            if (!rows.isEmpty()) {
                route.add(Route.of(dataSource, connection, rows.get(0).schema()));
                home.add(statements.home(connection, route.get(0)));
            }
            List<ClaimedJob> usable = new ArrayList<>();
            for (ClaimedJob row : rows) {
                if (takeover.endReplacedClaim(connection, request, row)) {
                    usable.add(row);
                }
            }
            return usable;
        };
        List<ClaimedJob> claimed = isOneStatement
                ? OwnWork.inOwnStatement(dataSource, claiming)
                : OwnWork.inShortTransaction(dataSource, dialect, lease, claiming);
        if (request.job().isEmpty()) {
            cursor.advance(request, claimed);
        }
        Deadline deadline = Deadline.of(sentAt, lease);
        List<Lease> claims = claimed.stream()
                .map(row -> new Lease(epochs.token(row.job(), row.epoch(), request.ticket()), lease, deadline))
                .toList();
        for (Lease claim : claims) {
            ClaimState state = ClaimState.of(claim.token());
            state.leased(lease, deadline);
            state.claimedAt(route.get(0), home.get(0));
            request.name().ifPresent(state::markAsNamedLease);
            listener.claimed(claim.token());
        }
        return claims;
    }
}
