package dev.fencing.runtime;

import dev.fencing.runtime.internal.claim.Cancellation;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.renewal.CommitCheck;
import dev.fencing.runtime.internal.renewal.KeptClaim;
import dev.fencing.runtime.internal.renewal.LeaseWatch;
import dev.fencing.runtime.internal.renewal.Renewal;
import dev.fencing.runtime.internal.renewal.RenewalConnections;
import dev.fencing.runtime.internal.renewal.ReservedConnection;
import dev.fencing.runtime.internal.renewal.Routes;
import dev.fencing.runtime.internal.store.ClaimMark;
import dev.fencing.runtime.internal.takeover.Sessions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

/**
 * Runs jobs and keeps their leases alive meanwhile.
 *
 * <pre>{@code
 * try (LeaseKeeper keeper = LeaseKeeper.of(arbiter)) {
 *     keeper.run(claim, execution -> {
 *         …
 *         execution.complete(connection);
 *         return null;
 *     });
 * }
 * }</pre>
 *
 * <p>A lease is renewed every third of its length, on a daemon thread that no other renewal waits for, with a network
 * timeout. After this process has been paused past a lease, the handler continues only once the database has confirmed
 * the claim. Pauses are measured with {@link System#nanoTime}, which advances while a process is stopped but not while
 * a machine sleeps. Fencing does not depend on it, and holds in both cases.
 *
 * <p>Thread-safe; one keeper serves a whole process.
 */
public final class LeaseKeeper implements AutoCloseable {

    private final Arbiter arbiter;
    private final ExecutorService workers = Executors.newCachedThreadPool(daemons("fencing-renewal"));
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, daemons("fencing-watch"));
    private final Routes routes;
    private final List<ScheduledFuture<?>> housekeeping;
    private final Set<LeaseWatch> watches = ConcurrentHashMap.newKeySet();
    private final AtomicInteger running = new AtomicInteger();
    private volatile boolean isClosed;

    private LeaseKeeper(Arbiter arbiter, Optional<DataSource> renewals) {
        this.arbiter = arbiter;
        RenewalConnections shared = renewals.isPresent()
                ? new RenewalConnections.Dedicated(renewals.get())
                : new ReservedConnection(arbiter.dataSource(), workers);
        this.routes = new Routes(arbiter.dataSource(), workers, shared);
        // Otherwise the timer would keep each finished execution in memory until its next renewal was due.
        timer.setRemoveOnCancelPolicy(true);
        long interval = LeaseWatch.UNBLOCK_INTERVAL.toMillis();
        this.housekeeping = List.of(
                timer.scheduleWithFixedDelay(() -> workers.execute(routes::releaseIfIdle), 1, 1, TimeUnit.SECONDS),
                timer.scheduleWithFixedDelay(
                        () -> watches.forEach(watch -> watch.unblockHandler(this::isRunning)),
                        interval,
                        interval,
                        TimeUnit.MILLISECONDS));
    }

    /**
     * Returns a keeper that renews through the arbiter's pool. While handlers run it keeps one connection of that pool,
     * provided that the pool has at least three, so that handlers cannot starve the renewals.
     */
    public static LeaseKeeper of(Arbiter arbiter) {
        return new LeaseKeeper(arbiter, Optional.empty());
    }

    /**
     * Returns a keeper that borrows a connection for each renewal and keeps none.
     *
     * @param renewals a small pool for the job table's database that handlers do not use; the caller closes it
     */
    public static LeaseKeeper of(Arbiter arbiter, DataSource renewals) {
        return new LeaseKeeper(arbiter, Optional.of(renewals));
    }

    /**
     * Runs a handler under a claim, on this thread. If the handler returns without having completed, failed, retried or
     * released the job, through its execution or through an arbiter, the job is completed. For work that recurs, see
     * {@link NamedLeases}.
     *
     * @return the handler's result
     * @throws ExecutionCancelledException if the claim was lost, even if the handler caught that; an exception of the
     *     handler is added as suppressed
     * @throws IllegalStateException if the claim has been run before, the keeper is closed, or the handler ended the
     *     job in a transaction that rolled back
     * @throws Exception what the handler threw; the job stays claimed until its lease expires or the caller releases it
     */
    public <R> R run(Claim claim, ExecutionHandler<R> handler) throws Exception {
        return runWithin(claim, Optional.empty(), handler);
    }

    /**
     * As {@link #run(Claim, ExecutionHandler)}, for a handler that may hang. After {@code maxRunTime}, renewals stop
     * and the execution is cancelled with {@link LeaseLapsedException}. Another worker can take the job once the lease
     * has expired, even if the handler never returns.
     *
     * @throws IllegalArgumentException if the duration is not positive
     */
    public <R> R run(Claim claim, Duration maxRunTime, ExecutionHandler<R> handler) throws Exception {
        return runWithin(claim, Optional.of(requireRunTime(maxRunTime)), handler);
    }

    static Duration requireRunTime(Duration maxRunTime) {
        if (maxRunTime.isNegative() || maxRunTime.isZero()) {
            throw new IllegalArgumentException("The maximum run time must be positive, not " + maxRunTime + ".");
        }
        return maxRunTime;
    }

    <R> R runWithin(Claim claim, Optional<Duration> maxRunTime, ExecutionHandler<R> handler) throws Exception {
        arbiter.epochs().requireOwn(claim.token());
        running.incrementAndGet();
        try {
            if (isClosed) {
                throw new IllegalStateException("The LeaseKeeper is closed.");
            }
            claim.begin();
            return execute(claim, maxRunTime, handler);
        } finally {
            running.decrementAndGet();
            stopIfUnused();
        }
    }

    /** Stops the renewals. Handlers that still run are cancelled when their leases lapse. */
    @Override
    public void close() {
        isClosed = true;
        stopIfUnused();
    }

    Arbiter arbiter() {
        return arbiter;
    }

    private <R> R execute(Claim claim, Optional<Duration> maxRunTime, ExecutionHandler<R> handler) throws Exception {
        ClaimState state = ClaimState.of(claim.token());
        Cancellation cancellation = new Cancellation(arbiter.listener(), Thread.currentThread());
        RenewalConnections connections = routes.of(claim.issued());
        Renewal renewal = new Renewal(arbiter.schema(), arbiter.statements(), Sessions.of(arbiter.dialect()), arbiter.takeover(), arbiter.listener(), claim.issued(), cancellation, connections, workers);
        Execution execution = new Execution(arbiter, claim, new KeptClaim(claim.token(), renewal, cancellation));
        LeaseWatch watch = new LeaseWatch(renewal, arbiter.listener(), timer, workers, () -> isClosed);
        watch.begin();
        watches.add(watch);
        try {
            connections.prepare();
            maxRunTime.ifPresent(watch::limit);
            R result = handler.handle(execution);
            // If the job has ended, a lease that lapsed during that commit did no harm, so the run succeeds.
            if (state.phase() != ClaimState.Step.ENDED
                    || !(cancellation.reason().orElse(null) instanceof LeaseLapsedException)) {
                cancellation.throwIfCancelled();
            }
            if (state.phase() instanceof ClaimState.Uncommitted acknowledgement) {
                new CommitCheck(arbiter.dataSource(), arbiter.schema(), arbiter.statements(), claim.issued(), connections).verify(acknowledgement);
            } else if (!state.isAcknowledged()) {
                execution.complete();
            }
            return result;
        } catch (Exception thrown) {
            throw reasonFor(thrown, claim, cancellation);
        } finally {
            watches.remove(watch);
            watch.end();
            state.set(ClaimState.Step.ENDED);
            cancellation.handlerReturned();
            connections.finished();
        }
    }

    private boolean isRunning(ClaimMark claim) {
        return watches.stream().anyMatch(watch -> watch.keeps(claim));
    }

    private void stopIfUnused() {
        if (isClosed && running.get() == 0) {
            housekeeping.forEach(task -> task.cancel(false));
            timer.shutdown();
            workers.shutdown();
            routes.releaseIfIdle();
        }
    }

    /**
     * Returns what {@link #run} throws when the handler has thrown: the reason for the cancellation if there is one,
     * else the handler's exception. A {@link FencedOutException} for this claim cancels the execution even if the write
     * was bound only to the token. One for another claim does not.
     */
    private static Exception reasonFor(Exception thrown, Claim claim, Cancellation cancellation) {
        if (thrown instanceof ExecutionCancelledException lost && claim.token().equals(lost.token())) {
            cancellation.cancel(lost);
        }
        ExecutionCancelledException reason = cancellation.reason().orElse(null);
        // An OutcomeUnknownException is kept, because throwing the cancellation would wrongly imply a rollback.
        if (reason == null || reason == thrown || Failures.isOutcomeUnknown(thrown)) {
            return thrown;
        }
        reason.addSuppressed(thrown);
        return reason;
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
