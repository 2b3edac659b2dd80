package dev.fencing.runtime;

import java.sql.SQLException;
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
 * Chooses the renewal connections of a claim. The keeper's threads have no tenant, so a pool that routes by a
 * thread-local value would send their renewals to another database than the claim's.
 */
final class Routes {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    private final DataSource pool;
    private final ExecutorService workers;
    private final RenewalConnections shared;
    private final Map<Route, TenantConnection> tenants = new ConcurrentHashMap<>();
    private volatile Probe home;

    /** @param shared serves the claims in the database that the pool reaches on the keeper's threads */
    Routes(DataSource pool, ExecutorService workers, RenewalConnections shared) {
        this.pool = pool;
        this.workers = workers;
        this.shared = shared;
        // Probed now, because handlers may exhaust the pool later.
        this.home = probe();
    }

    RenewalConnections of(Claim claim) {
        return claim.token()
                .state()
                .route()
                .filter(route -> !isHome(route))
                .<RenewalConnections>map(
                        route -> tenants.computeIfAbsent(route, key -> new TenantConnection(pool, key)))
                .orElse(shared);
    }

    void releaseIfIdle() {
        shared.releaseIfIdle();
        tenants.values().forEach(TenantConnection::releaseIfIdle);
    }

    private boolean isHome(Route route) {
        try {
            return home.leadsTo(route);
        } catch (ExecutionException earlier) {
            // The database may have been down at the first probe. A failure just after a claim means that the pool
            // needs a tenant.
            home = probe();
        }
        try {
            return home.leadsTo(route);
        } catch (ExecutionException again) {
            return false;
        }
    }

    private Probe probe() {
        return new Probe(workers.submit(this::routeOfThisThread), Deadline.after(PROBE_TIMEOUT));
    }

    private Route routeOfThisThread() throws SQLException {
        return Jdbc.inOwnStatement(pool, Route::of);
    }

    private record Probe(Future<Route> answer, Deadline deadline) {

        /** True while the pool is too busy to tell, since a handler would then block on a connection of its own. */
        boolean leadsTo(Route route) throws ExecutionException {
            try {
                return route.equals(answer.get(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS));
            } catch (TimeoutException e) {
                return true;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return true;
            }
        }
    }
}
