package dev.fencing.runtime;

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
 * The renewal connection of a database that only handlers' threads can reach. A handler borrows it when it starts, and
 * the renewals of that database share it until their last handler ends.
 */
final class TenantConnection implements RenewalConnections {

    private static final Logger LOGGER = System.getLogger(LeaseKeeper.class.getName());
    private static final Duration SPARE_TIMEOUT = Duration.ofSeconds(2);

    private final DataSource pool;
    private final Route route;
    private final AtomicInteger handlers = new AtomicInteger();

    /** Guards the connection and is held while it is in use. Fair, so that no job's renewals starve another's. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private volatile @Nullable OwnConnection own;
    private volatile @Nullable Deadline spareExpected;
    private volatile String whyAbsent = "it has not been borrowed yet";

    TenantConnection(DataSource pool, Route route) {
        this.pool = pool;
        this.route = route;
    }

    @Override
    public void prepare() {
        handlers.incrementAndGet();
        try {
            if (reserve()) {
                // If the pool has no other connection for the handler, releaseIfIdle gives this one back.
                spareExpected = Deadline.after(SPARE_TIMEOUT);
                try {
                    OwnConnection.toKeep(pool).close();
                } finally {
                    spareExpected = null;
                }
            }
        } catch (SQLException | RuntimeException e) {
            whyAbsent = "the pool failed: " + e.getMessage();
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
            Deadline spare = spareExpected;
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
    public <T> T use(Duration patience, int seconds, Jdbc.Work<T> work) throws SQLException {
        acquire(patience);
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
        // The pool may not route at all, and only have been down when the handler started.
        return new Dedicated(pool).use(patience, seconds, connection -> {
            if (!Route.of(connection).equals(route)) {
                throw new SQLException("no connection to " + route + " is reserved, because " + whyAbsent);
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

    /** Returns whether this call took a connection from the pool. */
    private boolean reserve() throws SQLException {
        lock.lock();
        try {
            if (own != null) {
                return false;
            }
            OwnConnection borrowed = OwnConnection.toKeep(pool);
            own = borrowed;
            boolean isRight = false;
            try {
                isRight = Route.of(borrowed.connection()).equals(route);
                return isRight;
            } finally {
                if (!isRight) {
                    release("the handler's thread is not routed to the claim's tenant");
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private void acquire(Duration patience) throws SQLException {
        try {
            if (!lock.tryLock(patience.toNanos(), TimeUnit.NANOSECONDS)) {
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
        whyAbsent = reason;
        if (released != null) {
            released.closeQuietly();
        }
    }
}
