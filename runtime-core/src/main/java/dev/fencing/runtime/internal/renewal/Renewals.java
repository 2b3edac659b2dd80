package dev.fencing.runtime.internal.renewal;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.claim.Cancellation;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.claim.JobStore;
import dev.fencing.runtime.internal.claim.Lease;
import dev.fencing.runtime.internal.claim.Tickets;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.store.SideRenewals;
import dev.fencing.runtime.internal.takeover.Sessions;
import dev.fencing.runtime.internal.takeover.Takeover;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;

/** The threads and connections with which one keeper renews its claims and watches those of others. Thread-safe. */
public final class Renewals {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.LeaseKeeper");

    private static final Duration FIRST_LOOK = Duration.ofSeconds(2);

    /** A claim that is being renewed. */
    public record Running(KeptClaim claim, LeaseWatch watch, RenewalConnections connections) {}

    /** What the claims of one database share. */
    private record Shared(Signals signals, ExpiryWatch watch, Set<Renewal> running) {}

    private final ExecutorService workers = Executors.newCachedThreadPool(daemons("fencing-renewal"));
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, daemons("fencing-watch"));
    private final Map<RenewalConnections, Shared> databases = new ConcurrentHashMap<>();
    private final Dialect dialect;
    private final JobStore store;
    private final Takeover takeover;
    private final Tickets tickets;
    private final RenewalConnections defaultConnections;
    private final Routes routes;
    private final BooleanSupplier isClosed;
    private final List<ScheduledFuture<?>> housekeeping;
    private volatile boolean isLeaseTable;

    /** @param pool a pool for renewals; without it, a connection of the store's pool is reserved */
    public Renewals(
            JobStore store, Takeover takeover, Tickets tickets, Optional<DataSource> pool, BooleanSupplier isClosed) {
        this.dialect = store.dialect();
        this.store = store;
        this.takeover = takeover;
        this.tickets = tickets;
        this.isClosed = isClosed;
        this.defaultConnections = pool.<RenewalConnections>map(given -> given.equals(store.dataSource())
                        ? new RenewalConnections.Dedicated(given)
                        : new SeparatePool(given, store, workers, isClosed))
                .orElseGet(() -> new ReservedConnection(store.dataSource(), workers));
        this.routes = new Routes(store.dataSource(), workers, defaultConnections);
        if (pool.isEmpty()) {
            workers.execute(this::warnOfPooler);
        }
        databases.put(defaultConnections, newShared(defaultConnections));
        // Otherwise the timer would keep each finished execution in memory until its next renewal was due.
        timer.setRemoveOnCancelPolicy(true);
        long interval = ExpiryWatch.INTERVAL.toMillis();
        this.housekeeping = List.of(
                timer.scheduleWithFixedDelay(() -> workers.execute(routes::releaseIfIdle), 1, 1, TimeUnit.SECONDS),
                timer.scheduleWithFixedDelay(this::watch, interval, interval, TimeUnit.MILLISECONDS));
    }

    /**
     * Watches the table from now on, even while no job is running here. It waits for the first look, so that a process
     * which writes at once and then exits has revoked the expired claims before that.
     */
    public void watchNames() {
        boolean isFirst = !isLeaseTable;
        isLeaseTable = true;
        if (isFirst && Sessions.of(dialect).canEnd() && !isClosed.getAsBoolean()) {
            Shared shared = Objects.requireNonNull(databases.get(defaultConnections));
            CompletableFuture.runAsync(() -> look(shared), workers)
                    .completeOnTimeout(null, FIRST_LOOK.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    /** Runs a task on a worker thread as often as the watch looks, until {@link #stop}. Its runs may overlap. */
    public void withEachLook(Runnable task) {
        long interval = ExpiryWatch.INTERVAL.toMillis();
        var unused =
                timer.scheduleWithFixedDelay(() -> workers.execute(task), interval, interval, TimeUnit.MILLISECONDS);
    }

    /** The connections to the database that the keeper's own threads reach. */
    public RenewalConnections defaultConnections() {
        return defaultConnections;
    }

    public Routes routes() {
        return routes;
    }

    /** Starts to renew a claim whose handler runs on this thread. Prepare its connections next. */
    public Running begin(Lease claim) {
        Cancellation cancellation = new Cancellation(store.listener(), Thread.currentThread());
        RenewalConnections connections = routes.of(claim);
        Shared shared = databases.computeIfAbsent(connections, this::newShared);
        Renewal renewal = new Renewal(
                store.jobs(),
                store.statements(),
                new SideRenewals(dialect),
                store.listener(),
                claim,
                cancellation,
                connections,
                workers);
        LeaseWatch watch = new LeaseWatch(renewal, shared.signals(), store.listener(), timer, workers, isClosed);
        watch.begin();
        shared.running().add(renewal);
        return new Running(new KeptClaim(claim.token(), renewal, cancellation), watch, connections);
    }

    public void end(Running run) {
        Objects.requireNonNull(databases.get(run.connections()))
                .running()
                .remove(run.claim().renewal());
        run.watch().end();
        ClaimState.of(run.claim().token()).set(ClaimState.Step.ENDED);
        run.claim().cancellation().handlerReturned();
        run.claim().renewal().finish();
        run.connections().finished();
    }

    /** Whether a claim of this job is being renewed. */
    public boolean isRunning(JobId job) {
        return databases.values().stream()
                .flatMap(shared -> shared.running().stream())
                .anyMatch(renewal -> renewal.mark().job().equals(job) && renewal.isNeeded());
    }

    /** Stops the threads. No claim may be running. */
    public void stop() {
        housekeeping.forEach(task -> task.cancel(false));
        databases.values().forEach(shared -> shared.watch().stop());
        timer.shutdown();
        workers.shutdown();
        routes.releaseIfIdle();
    }

    /** A pooler lends a server connection for each transaction, so reserving a connection to it reserves nothing. */
    private void warnOfPooler() {
        try {
            if (OwnWork.inOwnStatement(store.dataSource(), dialect::isBehindPooler)) {
                LOGGER.log(
                        Level.WARNING,
                        "Leases are renewed through a pooler such as PgBouncer. If requests use up its server"
                                + " connections, a healthy job loses its lease, and a paused worker keeps its locks."
                                + " Set fencing.runtime.renewal-url to the server's own JDBC URL. Without Spring Boot,"
                                + " pass a direct pool to LeaseKeeper.of(arbiter, renewals).");
            }
        } catch (SQLException | RuntimeException e) {
            LOGGER.log(Level.DEBUG, "The test for a pooler failed.", e);
        }
    }

    private Shared newShared(RenewalConnections connections) {
        Sessions sessions = Sessions.of(dialect);
        return new Shared(
                new Signals(sessions, workers, isClosed),
                new ExpiryWatch(takeover, sessions, tickets, connections),
                ConcurrentHashMap.newKeySet());
    }

    /** A tenant's database can be reached only while one of its jobs is running. */
    private void watch() {
        databases.forEach((connections, shared) -> {
            boolean isWanted = !shared.running().isEmpty() || (isLeaseTable && connections.equals(defaultConnections));
            if (isWanted && Sessions.of(dialect).canEnd()) {
                workers.execute(() -> look(shared));
            }
        });
    }

    private void look(Shared shared) {
        shared.watch().look(() -> List.copyOf(shared.running()), isLeaseTable);
    }

    private static ThreadFactory daemons(String name) {
        AtomicLong count = new AtomicLong();
        return task -> {
            // Inherit no thread-locals: a routing DataSource would send this thread to the tenant of whichever handler
            // started it.
            Thread thread = new Thread(null, task, name + "-" + count.incrementAndGet(), 0, false);
            thread.setDaemon(true);
            return thread;
        };
    }
}
