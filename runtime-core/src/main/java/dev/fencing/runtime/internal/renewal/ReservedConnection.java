package dev.fencing.runtime.internal.renewal;

import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.NetworkTimeout;
import dev.fencing.runtime.internal.jdbc.OwnConnection;
import dev.fencing.runtime.internal.jdbc.Pools;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Renewal connections from a pool that handlers use too. One connection is reserved while handlers run, so that
 * renewals continue when they have borrowed all others. If the reserved connection is busy, a renewal also asks the
 * pool, and uses whichever connection is available first.
 */
public final class ReservedConnection implements RenewalConnections {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.LeaseKeeper");
    private static final Duration RESERVATION_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration STUCK_AFTER = Duration.ofSeconds(30);
    private static final Duration FIRST_BACKOFF = Duration.ofSeconds(2);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(1);

    /** A handler needs a connection for its transaction and one for the arbiter. The reserved one is the third. */
    static final int MIN_POOL_SIZE = 3;

    /** How long a renewal waits for the reserved connection before it asks the pool. A normal renewal takes less. */
    private static final Duration RESERVED_WAIT = Duration.ofMillis(20);

    private final DataSource pool;
    private final ExecutorService workers;

    // The following fields are guarded by this object's monitor, which is never held during I/O.
    private final Deque<OwnConnection> idle = new ArrayDeque<>();
    private int inUse;
    private int waiting;
    private int handlers;
    private boolean isWanted;
    private Future<?> reservation = CompletableFuture.completedFuture(true);
    private Deadline nextReservation = Deadline.after(Duration.ofNanos(-1));
    private Deadline reservationEnd = nextReservation;
    private Duration backoff = FIRST_BACKOFF;

    private volatile boolean isPoolLargeEnough;
    private volatile boolean isMeasuring;

    public ReservedConnection(DataSource pool, ExecutorService workers) {
        this.pool = pool;
        this.workers = workers;
    }

    @Override
    public void prepare() {
        Deadline end;
        Future<?> pending;
        synchronized (this) {
            handlers++;
            isWanted = true;
            if (isReserved()) {
                return;
            }
            reserveIfDue();
            end = reservationEnd;
            pending = reservation;
        }
        succeedsWithin(pending, end.remaining());
    }

    @Override
    public synchronized void finished() {
        handlers--;
    }

    @Override
    public void releaseIfIdle() {
        synchronized (this) {
            isWanted = handlers > 0;
            // The pool may have been slow or down when the handlers began, or the reserved connection has broken.
            if (isWanted && !isReserved()) {
                reserveIfDue();
            }
        }
        closeSurplus();
    }

    @Override
    public <T> T use(Duration timeout, int seconds, Jdbc.Work<T> work) throws SQLException {
        OwnConnection own = take(Deadline.after(timeout));
        boolean isHealthy = false;
        try {
            T result = NetworkTimeout.within(own.connection(), seconds, work);
            isHealthy = true;
            return result;
        } finally {
            // Stop counting the connection before it may be closed, or prepare() would mistake it for a reserved one.
            synchronized (this) {
                inUse--;
                if (isHealthy) {
                    idle.add(own);
                    notifyAll();
                }
            }
            if (isHealthy) {
                closeSurplus();
            } else {
                own.closeQuietly();
            }
        }
    }

    public synchronized boolean isReserved() {
        return isPoolLargeEnough && idle.size() + inUse > 0;
    }

    /** A request that is still waiting keeps its place in the pool's queue, unless it seems to hang. */
    private synchronized void reserveIfDue() {
        boolean isStuck = reservationEnd.remaining().plus(STUCK_AFTER).isNegative();
        if ((reservation.isDone() || isStuck) && nextReservation.hasPassed() && !workers.isShutdown()) {
            reservation.cancel(true);
            reservation = workers.submit(this::reserve);
            reservationEnd = Deadline.after(RESERVATION_TIMEOUT);
        }
    }

    private boolean reserve() throws SQLException {
        OwnConnection own = OwnConnection.borrowEagerly(pool);
        isMeasuring = !isPoolLargeEnough;
        try {
            OptionalInt size;
            try {
                size = Pools.size(pool, own.connection());
            } finally {
                offer(own); // renewals need it while lendsTwoMore occupies the rest of a small pool
            }
            if (isMeasuring) {
                measured(size.isPresent() ? size.getAsInt() >= MIN_POOL_SIZE : lendsTwoMore());
            }
        } finally {
            isMeasuring = false;
            closeSurplus();
        }
        return isPoolLargeEnough;
    }

    /** Tests a pool whose size is not known. A pool that is only slow fails too, so the test is repeated. */
    private boolean lendsTwoMore() {
        Future<?> probe = workers.submit(() -> {
            OwnConnection first = OwnConnection.borrowEagerly(pool);
            try (first) {
                OwnConnection.borrowEagerly(pool).close();
            }
            return true;
        });
        boolean succeeds = succeedsWithin(probe, RESERVATION_TIMEOUT);
        probe.cancel(true);
        return succeeds;
    }

    private void measured(boolean isLargeEnough) {
        isPoolLargeEnough = isLargeEnough;
        if (isLargeEnough) {
            return;
        }
        boolean isFirst;
        synchronized (this) {
            isFirst = backoff.equals(FIRST_BACKOFF);
            nextReservation = Deadline.after(backoff);
            backoff = Collections.min(List.of(backoff.multipliedBy(2), MAX_BACKOFF));
        }
        LOGGER.log(
                isFirst ? Level.WARNING : Level.DEBUG,
                "The pool has no connection to spare for lease renewals. Enlarge it, or pass a"
                        + " separate pool to LeaseKeeper.of(arbiter, renewals).");
    }

    private synchronized OwnConnection take(Deadline deadline) throws SQLException {
        Deadline borrowAfter = Deadline.after(inUse > 0 ? RESERVED_WAIT : Duration.ZERO);
        AtomicReference<@Nullable SQLException> failure = new AtomicReference<>();
        Future<?> borrowing = null;
        waiting++;
        try {
            while (idle.isEmpty()) {
                SQLException failed = failure.get();
                if (failed != null) {
                    throw failed;
                }
                if (deadline.hasPassed()) {
                    throw new SQLTimeoutException("no connection became available");
                }
                // Ask the pool again if another renewal has taken the connection that was borrowed for this one.
                if (borrowAfter.hasPassed() && (borrowing == null || borrowing.isDone())) {
                    borrowing = workers.submit(() -> borrow(failure));
                } else {
                    wait(RESERVED_WAIT.toMillis());
                }
            }
            inUse++;
            return idle.remove();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted", e);
        } finally {
            waiting--;
            if (borrowing != null) {
                borrowing.cancel(true); // otherwise threads would pile up waiting for an exhausted pool
            }
        }
    }

    private void borrow(AtomicReference<@Nullable SQLException> failure) {
        try {
            offer(OwnConnection.borrowEagerly(pool));
        } catch (SQLException e) {
            failure.set(e);
        } catch (RuntimeException e) {
            failure.set(new SQLException(e.getMessage(), e));
        }
    }

    private void offer(OwnConnection own) {
        synchronized (this) {
            idle.add(own);
            notifyAll();
        }
        closeSurplus();
    }

    private void closeSurplus() {
        List<OwnConnection> surplus = new ArrayList<>();
        synchronized (this) {
            int needed = Math.max(waiting, isMeasuring || (isWanted && isPoolLargeEnough) ? 1 : 0);
            while (idle.size() > needed) {
                surplus.add(idle.remove());
            }
        }
        surplus.forEach(OwnConnection::closeQuietly);
    }

    private static boolean succeedsWithin(Future<?> task, Duration timeout) {
        try {
            task.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | CancellationException | TimeoutException e) {
            LOGGER.log(Level.DEBUG, "No connection was reserved for renewals.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
