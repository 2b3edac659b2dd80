package dev.fencing.runtime.internal.renewal;

import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.NetworkTimeout;
import dev.fencing.runtime.internal.jdbc.OwnConnection;
import dev.fencing.runtime.internal.jdbc.Pools;
import dev.fencing.runtime.internal.jdbc.Route;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The renewal connection for one tenant's database, which a routing {@code DataSource} reaches only from that tenant's
 * threads. The first handler borrows it when it starts, and the renewals of all the tenant's jobs share it until the
 * last handler ends.
 */
final class TenantConnection implements RenewalConnections {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.LeaseKeeper");
    private static final Duration SPARE_TIMEOUT = Duration.ofSeconds(2);

    private final DataSource pool;
    private final Route route;
    private final AtomicInteger handlers = new AtomicInteger();

    /** Held while the connection is borrowed, used or returned. Fair, so that no job's renewals starve another's. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private volatile @Nullable OwnConnection own;
    private volatile @Nullable Deadline spareDeadline;
    private volatile String absenceReason = "it has not been borrowed yet";

    TenantConnection(DataSource pool, Route route) {
        this.pool = pool;
        this.route = route;
    }

    @Override
    public void prepare() {
        handlers.incrementAndGet();
        try {
            if (reserve()) {
                // Test that the pool has a second connection, for the handler. If this blocks past the deadline,
                // releaseIfIdle returns the reserved connection to the pool.
                spareDeadline = Deadline.after(SPARE_TIMEOUT);
                try {
                    OwnConnection.borrowEagerly(pool).close();
                } finally {
                    spareDeadline = null;
                }
            }
        } catch (SQLException | RuntimeException e) {
            absenceReason = "the pool failed: " + e.getMessage();
        }
    }

    @Override
    public void finished() {
        handlers.decrementAndGet();
        releaseIfIdle();
    }

    @Override
    public void releaseIfIdle() {
        if (own == null || !lock.tryLock()) {
            return; // the next periodic call tries again
        }
        try {
            Deadline spare = spareDeadline;
            if (handlers.get() == 0) {
                release("it has not been borrowed yet");
            } else if (spare != null && spare.hasPassed()) {
                release("the pool has none to spare");
                LOGGER.log(
                        Level.WARNING,
                        "The pool of " + route + " has no connection to spare for lease renewals. Enlarge it.");
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public <T> T use(Duration timeout, int seconds, Jdbc.Work<T> work) throws SQLException {
        acquire(timeout);
        try {
            OwnConnection current = own;
            if (current != null) {
                return useReserved(current.connection(), seconds, work);
            }
        } finally {
            lock.unlock();
            if (handlers.get() == 0) {
                releaseIfIdle();
            }
        }
        // No connection is reserved. Try the pool: it may not route by tenant at all, and only have been unavailable
        // when the handler started.
        return new Dedicated(pool).use(timeout, seconds, connection -> {
            if (!Route.of(pool, connection).leadsTo(route)) {
                throw new SQLException("no connection to " + route + " is reserved, because " + absenceReason);
            }
            return work.run(connection);
        });
    }

    private <T> T useReserved(Connection connection, int seconds, Jdbc.Work<T> work) throws SQLException {
        try {
            return NetworkTimeout.within(connection, seconds, work);
        } catch (SQLException e) {
            if (!connection.isValid(seconds)) {
                release("it broke: " + e.getMessage());
            }
            throw e;
        }
    }

    /** Returns whether this call took a connection from a pool that may have no other. */
    private boolean reserve() throws SQLException {
        lock.lock();
        try {
            if (own != null) {
                return false;
            }
            OwnConnection borrowed = OwnConnection.borrowEagerly(pool);
            own = borrowed;
            boolean isSameRoute = false;
            try {
                isSameRoute = Route.of(pool, borrowed.connection()).leadsTo(route);
                return isSameRoute
                        && Pools.size(pool, borrowed.connection()).orElse(0) < ReservedConnection.MIN_POOL_SIZE;
            } finally {
                if (!isSameRoute) {
                    release("the handler's thread is not routed to the claim's tenant");
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private void acquire(Duration timeout) throws SQLException {
        try {
            if (!lock.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new SQLTimeoutException("the connection to " + route + " did not become available");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted", e);
        }
    }

    private void release(String reason) {
        OwnConnection released = own;
        own = null;
        absenceReason = reason;
        if (released != null) {
            released.closeQuietly();
        }
    }
}
