package dev.fencing.runtime;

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
final class Renewal {

    enum Result {
        /** No further attempt is needed: the lease was renewed, the renewal was refused, or the job has ended. */
        SETTLED,
        ROW_LOCKED,
        FAILED
    }

    private static final Logger LOGGER = System.getLogger(LeaseKeeper.class.getName());

    private final Arbiter arbiter;
    private final FencingToken token;
    private final Duration lease;
    private final Cancellation cancellation;
    private final RenewalConnections connections;
    private final ExecutorService workers;
    private final AtomicReference<Deadline> deadline;

    /**
     * Until when the handler may continue without a new check: one lease length after the database last showed the
     * claim to be current. It is later than {@link #deadline} if a row lock has prevented the renewal.
     */
    private final AtomicReference<Deadline> trustedUntil;

    private final AtomicBoolean isUnblocking = new AtomicBoolean();
    private volatile @Nullable Exception lastFailure;

    Renewal(
            Arbiter arbiter,
            Claim claim,
            Cancellation cancellation,
            RenewalConnections connections,
            ExecutorService workers) {
        this.arbiter = arbiter;
        this.token = claim.token();
        this.lease = claim.lease();
        this.cancellation = cancellation;
        this.connections = connections;
        this.workers = workers;
        this.deadline = new AtomicReference<>(claim.deadline());
        this.trustedUntil = new AtomicReference<>(claim.deadline());
    }

    Deadline deadline() {
        return Objects.requireNonNull(deadline.get());
    }

    Deadline trustedUntil() {
        return Objects.requireNonNull(trustedUntil.get());
    }

    Duration lease() {
        return lease;
    }

    /** The time between two renewals. */
    Duration interval() {
        return Duration.ofNanos(lease.toNanos() / 3);
    }

    boolean isNeeded() {
        return token.state().phase() != ClaimState.Step.ENDED
                && cancellation.reason().isEmpty();
    }

    /** Whether this is the renewal of that claim, and its execution has not been cancelled. */
    boolean keeps(ClaimMark claim) {
        return claim.equals(ClaimMark.of(arbiter.jobs(), token)) && isNeeded();
    }

    /** Makes one attempt to renew the lease. Called on one of the keeper's threads. */
    Result renew() {
        if (!isNeeded()) {
            return Result.SETTLED;
        }
        return token.state().isAcknowledged() ? awaitCommit() : attempt(false);
    }

    /** Shows other workers that this worker is not paused, while a lock on the job's row prevents renewals. */
    void signal() {
        try {
            use(connection -> {
                arbiter.dialect().sessions().signal(connection, ClaimMark.of(arbiter.jobs(), token));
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
    void unblockHandler(Predicate<ClaimMark> isRunningHere) {
        // Do nothing if this lease has expired: this process may just have been paused, and would then end the sessions
        // of its own other jobs, whose leases are about to be renewed.
        if (!token.state().hasOpenTransaction()
                || trustedUntil().hasPassed()
                || !isUnblocking.compareAndSet(false, true)) {
            return;
        }
        try {
            arbiter.takeover()
                    .unblockHandler(connections, this::use, ClaimMark.of(arbiter.jobs(), token), isRunningHere);
        } catch (SQLException | RuntimeException e) {
            LOGGER.log(Level.DEBUG, "Looking for paused holders of other jobs failed.", e);
        } finally {
            isUnblocking.set(false);
        }
    }

    void cancelAsOverdue(Duration maxRunTime) {
        if (isNeeded()) {
            cancellation.cancel(new LeaseLapsedException(
                    token, "it has run for longer than its maximum run time of " + maxRunTime.toMillis() + " ms"));
        }
    }

    /**
     * Replaces the renewal after the handler has ended the job in a transaction that may still be open. Returns
     * ROW_LOCKED while it is, so that this worker keeps signalling and no other worker ends that transaction.
     */
    private Result awaitCommit() {
        long sentAt = System.nanoTime();
        JobStatements statements = arbiter.statements();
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
    void verifyIfLapsed() {
        if (!trustedUntil().hasPassed()
                || token.state().phase() == ClaimState.Step.ENDED
                || cancellation.reason().isPresent()) {
            return;
        }
        attempt(true);
        cancelIfLapsed();
    }

    void cancelIfLapsed() {
        if (trustedUntil().hasPassed() && !token.state().isAcknowledged()) {
            Exception failure = lastFailure;
            cancellation.cancel(
                    failure == null
                            ? new LeaseLapsedException(token, "no renewal completed in time")
                            : new LeaseLapsedException(token, "renewal failed: " + failure.getMessage(), failure));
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
        token.state().blockedRenewal(answer.isEmpty() ? Optional.of(lease) : Optional.empty());
        if (answer.isEmpty()) {
            trustedUntil.accumulateAndGet(Deadline.of(sentAt, lease), Deadline::orLater);
            return Result.ROW_LOCKED;
        }
        if (answer.get().isAccepted()) {
            deadline.accumulateAndGet(Deadline.of(sentAt, lease), Deadline::orLater);
            trustedUntil.accumulateAndGet(deadline(), Deadline::orLater);
            token.state().leased(lease, deadline());
            arbiter.listener().renewed(token);
        } else if (endsExecution(answer.get(), isForHandler)) {
            arbiter.listener().refused(answer.get());
            cancellation.cancel(FencedOutException.by(answer.get()));
        }
        return Result.SETTLED;
    }

    /**
     * Whether a refused renewal cancels the execution. Once the handler has begun to complete, fail or release the job,
     * a refusal is expected. It then cancels only if the handler itself asked, as it does before a write, and the job
     * has a newer claim.
     */
    private boolean endsExecution(Acknowledgement refusal, boolean isForHandler) {
        return token.state().phase() == ClaimState.Step.RUNNING
                || (isForHandler && refusal instanceof Acknowledgement.Superseded);
    }

    private Optional<Acknowledgement> send() throws SQLException {
        int seconds = NetworkTimeout.seconds(interval());
        return use(connection ->
                arbiter.statements().renewUnlessLocked(connection, token, Arbiter.micros(lease), seconds));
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
