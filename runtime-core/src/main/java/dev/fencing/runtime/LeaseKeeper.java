package dev.fencing.runtime;

import dev.fencing.runtime.internal.claim.Cancellation;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.claim.NameClaimer;
import dev.fencing.runtime.internal.claim.Tickets;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.job.JobRunner;
import dev.fencing.runtime.internal.renewal.CommitCheck;
import dev.fencing.runtime.internal.renewal.RenewalConnections;
import dev.fencing.runtime.internal.renewal.Renewals;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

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
 *
 * <p>A job's own transaction can lock the job's row, so that the lease cannot be renewed there. Nobody takes over while
 * the worker keeps running. However, once such a transaction of a queued job has outlasted the lease, a pause of one
 * second lets another worker take the job.
 *
 * <p>The keeper also queries the lease table while it is idle. With JDBC tracing, each of these queries and each
 * renewal becomes a trace of its own. In Boot, this bean keeps them out:
 *
 * <pre>{@code
 * @Bean
 * ObservationPredicate withoutLeaseQueries() {
 *     return (name, context) -> !Thread.currentThread().getName().startsWith("fencing-renewal");
 * }
 * }</pre>
 */
public final class LeaseKeeper implements AutoCloseable {

    private final Arbiter arbiter;
    private final Renewals renewals;
    private final NameClaimer names;
    private final JobRunner<Execution> jobs;
    private final AtomicInteger running = new AtomicInteger();
    private volatile boolean isClosed;

    private LeaseKeeper(Arbiter arbiter, Optional<DataSource> renewalPool) {
        this.arbiter = arbiter;
        Tickets tickets = new Tickets();
        this.renewals = new Renewals(arbiter.store(), arbiter.takeover(), tickets, renewalPool, () -> isClosed);
        this.names = new NameClaimer(arbiter.store(), arbiter.claimer(), arbiter.takeover(), tickets);
        this.jobs = new JobRunner<>(
                arbiter.store(),
                names,
                renewals,
                (claim, maxRunTime, body) -> runWithin(new Claim(claim), maxRunTime, execution -> {
                    body.run(execution);
                    return true;
                }));
    }

    /**
     * Returns a keeper that renews through the arbiter's pool. While handlers run it keeps one connection of that pool,
     * provided that the pool has at least three, so that handlers cannot starve the renewals.
     */
    public static LeaseKeeper of(Arbiter arbiter) {
        return new LeaseKeeper(arbiter, Optional.empty());
    }

    /**
     * Returns a keeper that borrows a connection for each renewal and keeps none. While that pool is down, or cannot
     * write the arbiter's own table, the keeper warns and uses the arbiter's pool.
     *
     * <p>Give that pool two or three connections. In Boot, set {@code fencing.runtime.renewal-url}, or define a
     * {@code DataSource} named {@code fencingRenewals} with {@code @Bean(defaultCandidate = false)}.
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
     * <p>If you end the job in a transaction that then rolls back, end it again. Otherwise {@code run} throws
     * {@code IllegalStateException}, unless the job's row is still locked or the job has been claimed again.
     *
     * @return the handler's result
     * @throws ExecutionCancelledException if the claim was lost, even if the handler caught that; an exception of the
     *     handler is added as suppressed
     * @throws IllegalStateException if the claim has been run before, the keeper is closed, or the handler ended the
     *     job in a transaction that rolled back
     * @throws Exception what the handler threw; the job stays claimed until its lease expires or the caller releases it
     */
    public <R extends @Nullable Object> R run(Claim claim, ExecutionHandler<R> handler) throws Exception {
        return runWithin(claim, Optional.empty(), handler);
    }

    /**
     * As {@link #run(Claim, ExecutionHandler)}, for a handler that may hang. After {@code maxRunTime}, renewals stop
     * and the execution is cancelled with {@link LeaseLapsedException}. Another worker can take the job once the lease
     * has expired, even if the handler never returns.
     *
     * @throws IllegalArgumentException if the duration is not positive
     */
    public <R extends @Nullable Object> R run(Claim claim, Duration maxRunTime, ExecutionHandler<R> handler)
            throws Exception {
        return runWithin(claim, Optional.of(requireRunTime(maxRunTime)), handler);
    }

    static Duration requireRunTime(Duration maxRunTime) {
        if (maxRunTime.isNegative() || maxRunTime.isZero()) {
            throw new IllegalArgumentException("The maximum run time must be positive, not " + maxRunTime + ".");
        }
        return maxRunTime;
    }

    private <R extends @Nullable Object> R runWithin(
            Claim claim, Optional<Duration> maxRunTime, ExecutionHandler<R> handler) throws Exception {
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
        jobs.stop();
        stopIfUnused();
    }

    Renewals renewals() {
        return renewals;
    }

    NameClaimer names() {
        return names;
    }

    JobRunner<Execution> jobs() {
        return jobs;
    }

    Arbiter arbiter() {
        return arbiter;
    }

    private <R extends @Nullable Object> R execute(
            Claim claim, Optional<Duration> maxRunTime, ExecutionHandler<R> handler) throws Exception {
        ClaimState state = ClaimState.of(claim.token());
        Renewals.Running run = renewals.begin(claim.issued());
        Cancellation cancellation = run.claim().cancellation();
        RenewalConnections connections = run.connections();
        Execution execution = new Execution(arbiter, claim, run.claim());
        try {
            connections.prepare();
            maxRunTime.ifPresent(run.watch()::limit);
            R result = handler.handle(execution);
            // If the job has ended, a lease that lapsed during that commit did no harm, so the run succeeds.
            if (state.phase() != ClaimState.Step.ENDED
                    || !(cancellation.reason().orElse(null) instanceof LeaseLapsedException)) {
                cancellation.throwIfCancelled();
            }
            if (state.phase() instanceof ClaimState.Uncommitted acknowledgement) {
                new CommitCheck(
                                arbiter.dataSource(),
                                arbiter.schema(),
                                arbiter.statements(),
                                claim.issued(),
                                connections)
                        .verify(acknowledgement);
            } else if (!state.isAcknowledged()) {
                execution.complete();
            }
            return result;
        } catch (Exception thrown) {
            throw reasonFor(thrown, claim, cancellation);
        } finally {
            renewals.end(run);
        }
    }

    private void stopIfUnused() {
        if (isClosed && running.get() == 0) {
            renewals.stop();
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
}
