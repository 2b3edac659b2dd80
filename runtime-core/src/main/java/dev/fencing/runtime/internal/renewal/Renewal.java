package dev.fencing.runtime.internal.renewal;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.internal.claim.Cancellation;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.claim.Lease;
import dev.fencing.runtime.internal.claim.RenewalGate;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.NetworkTimeout;
import dev.fencing.runtime.internal.store.ClaimMark;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.JobStatements;
import dev.fencing.runtime.internal.store.SideRenewals;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Renews one lease and tracks until when the handler may rely on it. Attempts may overlap, so one that hangs does not
 * prevent the next.
 *
 * <p>A renewal does not wait for the lock of the job's row, which the handler's own transaction may hold for longer
 * than the lease. A named lease is then renewed in {@link SideRenewals}. The row itself is tried again, and
 * {@link Signals} show meanwhile that this worker is running.
 */
public final class Renewal {

    public enum Result {
        /** No further attempt is needed: the lease was renewed, the renewal was refused, or the job has ended. */
        SETTLED,
        ROW_LOCKED,
        FAILED
    }

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.LeaseKeeper");

    private final ClaimMark mark;
    private final JobStatements statements;
    private final SideRenewals aside;
    private final FencingListener listener;
    private final FencingToken token;
    private final Duration lease;
    private final Cancellation cancellation;
    private final RenewalConnections connections;
    private final ExecutorService workers;

    /**
     * Until when the handler may continue without a new check: one lease length after the database last showed the
     * claim to be current. It is later than {@link #deadline} if a row lock has prevented the renewal.
     */
    private final AtomicReference<Deadline> trustedUntil;

    /** When the next renewal beside the row is due, or null if none has been attempted. */
    private volatile @Nullable Deadline nextAside;

    private volatile @Nullable Exception lastFailure;

    public Renewal(
            JobSchema jobs,
            JobStatements statements,
            SideRenewals aside,
            FencingListener listener,
            Lease claim,
            Cancellation cancellation,
            RenewalConnections connections,
            ExecutorService workers) {
        this.mark = ClaimMark.of(jobs, claim.token());
        this.statements = statements;
        this.aside = aside;
        this.listener = listener;
        this.token = claim.token();
        this.lease = claim.length();
        this.cancellation = cancellation;
        this.connections = connections;
        this.workers = workers;
        this.trustedUntil = new AtomicReference<>(claim.deadline());
    }

    public Deadline deadline() {
        return ClaimState.of(token).expiry();
    }

    public Deadline trustedUntil() {
        return Objects.requireNonNull(trustedUntil.get());
    }

    ClaimMark mark() {
        return mark;
    }

    /** Whether the handler has a fenced transaction open, and this process has not just been paused past the lease. */
    boolean mayBeWaiting() {
        return ClaimState.of(token).hasOpenTransaction() && !trustedUntil().hasPassed();
    }

    public Duration lease() {
        return lease;
    }

    /** The time between two renewals. */
    public Duration interval() {
        return interval(lease);
    }

    static Duration interval(Duration lease) {
        return Duration.ofNanos(lease.toNanos() / 3);
    }

    public boolean isNeeded() {
        return ClaimState.of(token).phase() != ClaimState.Step.ENDED
                && cancellation.reason().isEmpty();
    }

    /** Makes one attempt to renew the lease. Called on one of the keeper's threads. */
    public Result renew() {
        if (!isNeeded()) {
            return Result.SETTLED;
        }
        return ClaimState.of(token).isAcknowledged() ? awaitCommit() : attempt(false);
    }

    public void cancelAsOverdue(Duration maxRunTime) {
        if (isNeeded()) {
            // A job that hangs throws no exception, so this may be the only trace of it.
            LOGGER.log(
                    Level.WARNING,
                    "Cancelling " + token + ", because it has run for longer than its maximum run time of "
                            + maxRunTime.toMillis() + " ms. Its lease is no longer renewed. If it ignores the"
                            + " interrupt, it keeps its thread: take a thread dump, and restart this instance.");
            cancellation.cancel(InternalAccess.leaseLapsed(
                    token, "it has run for longer than its maximum run time of " + maxRunTime.toMillis() + " ms"));
        }
    }

    /**
     * Replaces the renewal after the handler has ended the job in a transaction that may still be open. Returns
     * ROW_LOCKED while it is, so that this worker keeps signalling and no other worker ends that transaction.
     */
    private Result awaitCommit() {
        long sentAt = System.nanoTime();
        try {
            if (use(connection -> statements.isHeldAndUnlocked(connection, token)
                    || !statements.read(connection, token).isAccepted())) {
                return Result.SETTLED;
            }
        } catch (SQLException | RuntimeException e) {
            lastFailure = e;
            return Result.FAILED;
        }
        return rowIsLocked(sentAt, false);
    }

    /** The claim is current, but its row cannot be renewed. */
    private Result rowIsLocked(long sentAt, boolean isForHandler) {
        trustedUntil.accumulateAndGet(Deadline.of(sentAt, lease), Deadline::orLater);
        Deadline due = nextAside;
        if (ClaimState.of(token).isNamedLease() && (due == null || due.hasPassed())) {
            nextAside = Deadline.after(interval().dividedBy(2));
            if (isForHandler) {
                workers.execute(this::renewAside);
            } else {
                renewAside();
            }
        }
        return Result.ROW_LOCKED;
    }

    private void renewAside() {
        try {
            use(connection -> {
                aside.extend(connection, mark, lease);
                return true;
            });
        } catch (SQLException | RuntimeException e) {
            lastFailure = e;
        }
    }

    /** Removes the row of the renewals beside the job's row, if there were any. Call it when the run has ended. */
    void finish() {
        if (nextAside == null) {
            return;
        }
        try {
            onWorker(connection -> {
                aside.remove(connection, mark);
                return true;
            });
        } catch (SQLException | RuntimeException e) {
            lastFailure = e; // the row expires by itself, and a purge removes it
        }
    }

    /**
     * Called on the handler's thread. If the lease has expired by the local clock, tries to renew it, and cancels the
     * execution unless the database confirms the claim.
     */
    public void verifyIfLapsed() {
        if (!trustedUntil().hasPassed()
                || ClaimState.of(token).phase() == ClaimState.Step.ENDED
                || cancellation.reason().isPresent()) {
            return;
        }
        attempt(true);
        cancelIfLapsed();
    }

    public void cancelIfLapsed() {
        if (trustedUntil().hasPassed() && !ClaimState.of(token).isAcknowledged()) {
            Exception failure = lastFailure;
            cancellation.cancel(
                    failure == null
                            ? InternalAccess.leaseLapsed(token, "no renewal completed in time")
                            : InternalAccess.leaseLapsed(token, "renewal failed: " + failure.getMessage(), failure));
        }
    }

    private Result attempt(boolean isForHandler) {
        long sentAt = System.nanoTime();
        boolean wasLapsed = trustedUntil().hasPassed();
        Optional<Acknowledgement> answer;
        try {
            answer = isForHandler ? onWorker(this::send) : use(this::send);
        } catch (SQLException | RuntimeException e) {
            lastFailure = e;
            // Cancel only if the lease had expired before this attempt began. An earlier attempt may have failed only
            // because this process was paused in the middle of it.
            if (wasLapsed) {
                cancelIfLapsed();
            }
            return Result.FAILED;
        }
        lastFailure = null;
        ClaimState.of(token).blockedRenewal(answer.isEmpty() ? Optional.of(lease) : Optional.empty());
        if (answer.isEmpty()) {
            return rowIsLocked(sentAt, isForHandler);
        }
        if (answer.get().isAccepted()) {
            ClaimState.of(token).extended(lease, Deadline.of(sentAt, lease));
            trustedUntil.accumulateAndGet(deadline(), Deadline::orLater);
            listener.renewed(token);
        } else if (endsExecution(answer.get(), isForHandler)) {
            listener.refused(answer.get());
            cancellation.cancel(InternalAccess.fencedOut(answer.get()));
        }
        return Result.SETTLED;
    }

    /**
     * Whether a refused renewal cancels the execution. Once the handler has begun to complete, fail or release the job,
     * a refusal is expected. It then cancels only if the handler itself asked, as it does before a write, and the job
     * has a newer claim.
     */
    private boolean endsExecution(Acknowledgement refusal, boolean isForHandler) {
        return ClaimState.of(token).phase() == ClaimState.Step.RUNNING
                || (isForHandler && refusal instanceof Acknowledgement.Superseded);
    }

    private Optional<Acknowledgement> send(Connection connection) throws SQLException {
        RenewalGate.Pass pass = ClaimState.of(token).gate().renewal(interval().dividedBy(2));
        try (pass) {
            return statements.renewUnlessLocked(
                    connection, token, ClaimRequest.micros(lease), NetworkTimeout.seconds(interval()));
        }
    }

    /** Starts the work on one of the keeper's threads and connections. */
    public <T> Future<T> submit(Jdbc.Work<T> work) {
        return workers.submit(() -> use(work));
    }

    /** Runs the task on one of the keeper's threads after a delay. */
    public void later(Duration delay, Runnable task) {
        CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, workers)
                .execute(task);
    }

    <T> T use(Jdbc.Work<T> work) throws SQLException {
        return connections.use(lease, NetworkTimeout.seconds(interval()), work);
    }

    /**
     * Runs the work on one of the keeper's threads, and waits for the result. On the handler's thread, a
     * transaction-aware DataSource could return the connection of the handler's own transaction.
     */
    private <T> T onWorker(Jdbc.Work<T> work) throws SQLException {
        try {
            return submit(work).get(lease.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e.getCause());
        } catch (TimeoutException e) {
            throw new SQLTimeoutException("no response before the lease expired", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted", e);
        }
    }
}
