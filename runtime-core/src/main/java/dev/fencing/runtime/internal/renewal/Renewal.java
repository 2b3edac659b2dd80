package dev.fencing.runtime.internal.renewal;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.internal.claim.Cancellation;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.claim.Lease;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.NetworkTimeout;
import dev.fencing.runtime.internal.store.ClaimMark;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.JobStatements;
import dev.fencing.runtime.internal.takeover.Sessions;
import dev.fencing.runtime.internal.takeover.Takeover;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Renews one lease and tracks until when the handler may rely on it. Attempts may overlap, so one that hangs does not
 * prevent the next.
 *
 * <p>A renewal does not wait for the lock of the job's row, which the handler's own transaction may hold for longer
 * than the lease. The handler then continues, and the renewal is tried again. Meanwhile {@link #signal} shows that this
 * worker is running, so that a {@link Takeover} does not end that transaction.
 */
public final class Renewal {

    public enum Result {
        /** No further attempt is needed: the lease was renewed, the renewal was refused, or the job has ended. */
        SETTLED,
        ROW_LOCKED,
        FAILED
    }

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.LeaseKeeper");

    private final JobSchema jobs;
    private final JobStatements statements;
    private final Sessions sessions;
    private final Takeover takeover;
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

    private final AtomicBoolean isUnblocking = new AtomicBoolean();
    private volatile @Nullable Exception lastFailure;

    public Renewal(
            JobSchema jobs, JobStatements statements, Sessions sessions, Takeover takeover, FencingListener listener, Lease claim,
            Cancellation cancellation,
            RenewalConnections connections,
            ExecutorService workers) {
        this.jobs = jobs;
this.statements = statements;
this.sessions = sessions;
this.takeover = takeover;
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

    public Duration lease() {
        return lease;
    }

    /** The time between two renewals. */
    public Duration interval() {
        return Duration.ofNanos(lease.toNanos() / 3);
    }

    public boolean isNeeded() {
        return ClaimState.of(token).phase() != ClaimState.Step.ENDED
                && cancellation.reason().isEmpty();
    }

    /** Whether this is the renewal of that claim, and its execution has not been cancelled. */
    public boolean keeps(ClaimMark claim) {
        return claim.equals(ClaimMark.of(jobs, token)) && isNeeded();
    }

    /** Makes one attempt to renew the lease. Called on one of the keeper's threads. */
    public Result renew() {
        if (!isNeeded()) {
            return Result.SETTLED;
        }
        return ClaimState.of(token).isAcknowledged() ? awaitCommit() : attempt(false);
    }

    /** Shows other workers that this worker is not paused, while a lock on the job's row prevents renewals. */
    public void signal() {
        try {
            use(connection -> {
                sessions.signal(connection, ClaimMark.of(jobs, token));
                return true;
            });
        } catch (SQLException | RuntimeException e) {
            lastFailure = e;
        }
    }

    /**
     * If the handler's fenced transaction is waiting for a lock, ends the sessions of other jobs whose leases have
     * expired. A paused worker may be holding that lock.
     */
    public void unblockHandler(Predicate<ClaimMark> isRunningHere) {
        // Do nothing if this lease has expired: this process may just have been paused, and would then end the sessions
        // of its own other jobs, whose leases are about to be renewed.
        if (!ClaimState.of(token).hasOpenTransaction()
                || trustedUntil().hasPassed()
                || !isUnblocking.compareAndSet(false, true)) {
            return;
        }
        try {
            takeover
                    .unblockHandler(connections, this::use, ClaimMark.of(jobs, token), isRunningHere);
        } catch (SQLException | RuntimeException e) {
            LOGGER.log(Level.DEBUG, "Looking for paused holders of other jobs failed.", e);
        } finally {
            isUnblocking.set(false);
        }
    }

    public void cancelAsOverdue(Duration maxRunTime) {
        if (isNeeded()) {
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
        trustedUntil.accumulateAndGet(Deadline.of(sentAt, lease), Deadline::orLater);
        return Result.ROW_LOCKED;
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
            answer = isForHandler ? sendFromWorker() : send();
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
            trustedUntil.accumulateAndGet(Deadline.of(sentAt, lease), Deadline::orLater);
            return Result.ROW_LOCKED;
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

    private Optional<Acknowledgement> send() throws SQLException {
        int seconds = NetworkTimeout.seconds(interval());
        return use(connection ->
                statements.renewUnlessLocked(connection, token, ClaimRequest.micros(lease), seconds));
    }

    private <T> T use(Jdbc.Work<T> work) throws SQLException {
        return connections.use(lease, NetworkTimeout.seconds(interval()), work);
    }

    /**
     * Renews on one of the keeper's threads, and waits for the result. On the handler's thread, a transaction-aware
     * DataSource could return the connection of the handler's own transaction.
     */
    private Optional<Acknowledgement> sendFromWorker() throws SQLException {
        try {
            return workers.submit(this::send).get(lease.toNanos(), TimeUnit.NANOSECONDS);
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
