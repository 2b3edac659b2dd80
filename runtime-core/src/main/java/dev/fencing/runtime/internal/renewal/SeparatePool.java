package dev.fencing.runtime.internal.renewal;

import dev.fencing.runtime.internal.claim.JobStore;
import dev.fencing.runtime.internal.events.LogLimit;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.NetworkTimeout;
import dev.fencing.runtime.internal.jdbc.TableHome;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;

/**
 * Renewal connections from a pool of their own. A claim may be confirmed on them, so each must show that it can write
 * the very table that the application's pool reaches. While that fails, the application's pool is used. Thread-safe.
 */
public final class SeparatePool implements RenewalConnections {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.LeaseKeeper");
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** How soon to notice that only the application's pool has followed a failover. */
    private static final Duration COMPARE_INTERVAL = Duration.ofSeconds(5);

    /** The pool answers, but leads to the wrong place. */
    private static final class WrongTable extends SQLException {
        private static final long serialVersionUID = 1L;

        WrongTable(String reason) {
            super(reason);
        }
    }

    /** It is never prepared, and so only bounds the wait for the pool. */
    private final ReservedConnection separate;

    private final ReservedConnection main;
    private final Dialect dialect;
    private final JobSchema jobs;
    private final Map<Connection, TableHome> verified = Collections.synchronizedMap(new WeakHashMap<>());
    private final AtomicInteger handlers = new AtomicInteger();
    private final AtomicBoolean isReserving = new AtomicBoolean();
    private final AtomicBoolean isComparing = new AtomicBoolean();
    private final LogLimit warnings = new LogLimit();
    private final BooleanSupplier isClosed;
    private volatile Optional<TableHome> home = Optional.empty();
    private volatile Deadline nextComparison = Deadline.after(COMPARE_INTERVAL);
    private volatile boolean isUsable;

    SeparatePool(DataSource pool, JobStore claims, ExecutorService workers, BooleanSupplier isClosed) {
        this.separate = new ReservedConnection(pool, workers);
        this.main = new ReservedConnection(claims.dataSource(), workers);
        this.dialect = claims.dialect();
        this.jobs = claims.jobs();
        this.isClosed = isClosed;
        // Ask now, because handlers may exhaust the application's pool later.
        this.isUsable = findHome(TIMEOUT);
    }

    /** Compares the two pools. Returns what is wrong with the separate one, unless it is only unavailable. */
    public Optional<String> compare(Duration timeout, Jdbc.Work<Optional<String>> furtherCheck) {
        try {
            if (!findHome(timeout)) {
                return Optional.empty();
            }
            Optional<String> problem = separate.use(timeout, NetworkTimeout.seconds(timeout), connection -> {
                verified.remove(driverOf(connection));
                verify(connection);
                return furtherCheck.run(connection);
            });
            isUsable = true;
            return problem;
        } catch (SQLException e) {
            fallBack(e);
            return Optional.ofNullable(e instanceof WrongTable ? e.getMessage() : null);
        }
    }

    @Override
    public <T> T use(Duration timeout, int seconds, Jdbc.Work<T> work) throws SQLException {
        AtomicBoolean isSent = new AtomicBoolean();
        try {
            if (isUsable) {
                return separate.use(Collections.min(List.of(timeout.dividedBy(3), TIMEOUT)), seconds, connection -> {
                    verify(connection);
                    isSent.set(true);
                    return work.run(connection);
                });
            }
        } catch (SQLException e) {
            if (isSent.get()) {
                verified.clear(); // The next use finds out whether the pool is to blame.
                throw e;
            }
            fallBack(e);
        }
        return main.use(timeout, seconds, work);
    }

    @Override
    public void prepare() {
        handlers.incrementAndGet();
        reserveIfNeeded();
    }

    @Override
    public void finished() {
        handlers.decrementAndGet();
    }

    @Override
    public void releaseIfIdle() {
        reserveIfNeeded();
        main.releaseIfIdle();
        if ((handlers.get() > 0 || !isUsable)
                && nextComparison.hasPassed()
                && !isClosed.getAsBoolean()
                && isComparing.compareAndSet(false, true)) {
            try {
                compare(TIMEOUT, connection -> Optional.empty());
            } finally {
                nextComparison = Deadline.after(COMPARE_INTERVAL);
                isComparing.set(false);
            }
        }
    }

    private void reserveIfNeeded() {
        boolean isNeeded = !isUsable && handlers.get() > 0;
        if (isReserving.compareAndSet(!isNeeded, isNeeded)) {
            if (isNeeded) {
                main.prepare();
            } else {
                main.finished();
            }
        }
    }

    /** The last answer stands while the application's pool is exhausted, which is when the separate one is needed. */
    private boolean findHome(Duration timeout) {
        try {
            home = Optional.of(main.use(
                    timeout, NetworkTimeout.seconds(timeout), connection -> TableHome.of(connection, dialect, jobs)));
        } catch (SQLException e) {
            LOGGER.log(Level.DEBUG, "The application's pool did not say where the lease table is.", e);
        }
        return home.isPresent();
    }

    private void verify(Connection connection) throws SQLException {
        TableHome known = verified.get(driverOf(connection));
        if (known != null && known.isSameTable(home.orElseThrow(), dialect)) {
            return;
        }
        try {
            TableHome found = TableHome.of(connection, dialect, jobs);
            // A restart changes a server's identity, so a difference counts only against a new answer.
            if (!found.isSameTable(home.orElseThrow(), dialect)
                    && findHome(TIMEOUT)
                    && !found.isSameTable(home.orElseThrow(), dialect)) {
                throw new WrongTable("it leads to another server, database or schema than the application's pool");
            }
            // If the application's own server is read-only, it may yet become the primary.
            if (!home.flatMap(TableHome::server).orElseThrow().isReadOnly()) {
                Jdbc.execute(connection, jobs.sql("UPDATE {jobs} SET {lease} = {lease} WHERE 1 = 0"));
            }
            verified.put(driverOf(connection), found);
        } catch (SQLException e) {
            throw e instanceof WrongTable || Failures.mayHaveTakenEffect(e) || Failures.isLockTimeout(e)
                    ? e
                    : new WrongTable("it cannot SELECT and UPDATE " + jobs + ": " + e.getMessage());
        }
    }

    /** The message of a pool or a driver may contain the URL, and so a password. */
    private void fallBack(SQLException failure) {
        if (isUsable) {
            nextComparison = Deadline.after(Duration.ZERO);
        }
        isUsable = false;
        String reason = failure instanceof WrongTable
                ? String.valueOf(failure.getMessage())
                : "it gave no connection in time, or refused the login";
        warnings.admit(reason)
                .filter(others -> !isClosed.getAsBoolean())
                .ifPresent(others -> LOGGER.log(
                        Level.WARNING,
                        "The pool for renewals cannot be used, because " + reason
                                + ". Leases are renewed through the application's pool meanwhile."
                                + " In Spring Boot, check fencing.runtime.renewal-url and its credentials, or the bean fencingRenewals."
                                + others));
    }

    private static Connection driverOf(Connection connection) throws SQLException {
        return Jdbc.unwrap(connection, Connection.class).orElse(connection);
    }
}
