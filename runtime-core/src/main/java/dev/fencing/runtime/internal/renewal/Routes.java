package dev.fencing.runtime.internal.renewal;

import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.claim.Lease;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Route;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;

/**
 * Chooses the connections on which a claim is renewed. A multi-tenant {@code DataSource} picks its database by a
 * thread-local value, which the keeper's threads do not have. A claim from a database that those threads do not reach
 * therefore gets a {@link TenantConnection}.
 */
public final class Routes {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    private final DataSource pool;
    private final ExecutorService workers;
    private final RenewalConnections shared;
    private final Map<Route, TenantConnection> tenants = new ConcurrentHashMap<>();
    private volatile Probe defaultRoute;

    /** @param shared serves the claims in the database that the pool reaches on the keeper's threads */
    public Routes(DataSource pool, ExecutorService workers, RenewalConnections shared) {
        this.pool = pool;
        this.workers = workers;
        this.shared = shared;
        // Find out now which database the keeper's threads reach, because handlers may exhaust the pool later.
        this.defaultRoute = probe();
    }

    public RenewalConnections of(Lease claim) {
        return ClaimState.of(claim.token())
                .route()
                .filter(route -> !isDefaultRoute(route))
                .<RenewalConnections>map(
                        route -> tenants.computeIfAbsent(route, key -> new TenantConnection(pool, key)))
                .orElse(shared);
    }

    /** Whether a job has run in a database that the keeper's own threads do not reach. */
    public boolean hasTenants() {
        return !tenants.isEmpty();
    }

    public void releaseIfIdle() {
        shared.releaseIfIdle();
        tenants.values().forEach(TenantConnection::releaseIfIdle);
    }

    /** Whether the keeper's own threads reach this database. */
    public boolean isDefaultRoute(Route route) {
        try {
            return defaultRoute.leadsTo(route);
        } catch (ExecutionException earlier) {
            // Probe again, since the database may have been down the first time. It has just issued a claim, so a
            // second failure means that the pool gives no connection to a thread without a tenant.
            defaultRoute = probe();
        }
        try {
            return defaultRoute.leadsTo(route);
        } catch (ExecutionException again) {
            return false;
        }
    }

    private Probe probe() {
        return new Probe(workers.submit(() -> Route.of(pool)), Deadline.after(PROBE_TIMEOUT));
    }

    private record Probe(Future<Route> answer, Deadline deadline) {

        /**
         * Whether the keeper's threads reach this route. Also true if the probe is still waiting for a connection: the
         * pool is then exhausted, and reserving a tenant connection would block the handler.
         */
        boolean leadsTo(Route route) throws ExecutionException {
            try {
                return route.leadsTo(answer.get(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS));
            } catch (TimeoutException e) {
                return true;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return true;
            }
        }
    }
}
