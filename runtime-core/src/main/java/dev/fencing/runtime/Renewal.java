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
import org.jspecify.annotations.Nullable;

/**
 * Renews one lease and tracks until when the handler may rely on it. Attempts may overlap, so one that hangs does not
 * prevent the next.
 *
 * <p>A renewal does not wait for the lock of the job's row, which the handler's own transaction may hold for longer
 * than the lease. The handler then continues, the renewal is tried again, and signals keep a {@link Takeover} from
 * ending that transaction.
 */
final class Renewal {

    enum Result {
        /** Renewed, refused or no longer needed. */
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

    /** One lease after the database last showed the claim to be current, whether or not it could be renewed. */
    private final AtomicReference<Deadline> trustedUntil;

    private final AtomicBoolean isRelieving = new AtomicBoolean();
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

    /** Makes one attempt in the background. */
    Result renew() {
        if (!isNeeded()) {
            return Result.SETTLED;
        }
        return token.state().isAcknowledged() ? awaitCommit() : attempt(false);
    }

    /** Shows other workers that this one is running, although its lease cannot be renewed. */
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

    /** Frees the handler's transaction if it waits for a paused holder of another job. */
    void relieve() {
        // After a pause of this process, its other claims have expired too, and are about to be renewed.
        if (!token.state().hasOpenTransaction()
                || trustedUntil().hasPassed()
                || !isRelieving.compareAndSet(false, true)) {
            return;
        }
        try {
            arbiter.takeover().relieve(connections, this::use, ClaimMark.of(arbiter.jobs(), token));
        } catch (SQLException | RuntimeException e) {
            LOGGER.log(Level.DEBUG, "Looking for paused holders of other jobs failed.", e);
        } finally {
            isRelieving.set(false);
        }
    }

    void cancelAsOverdue(Duration maxRunTime) {
        if (isNeeded()) {
            cancellation.cancel(new LeaseLapsedException(
                    token, "it has run for longer than its maximum run time of " + maxRunTime.toMillis() + " ms"));
        }
    }

    /** A job that was ended in an open transaction is no longer renewed, but that transaction needs the signals. */
    private Result awaitCommit() {
        long asked = System.nanoTime();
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
        trustedUntil.accumulateAndGet(Deadline.of(asked, lease), Deadline::orLater);
        return Result.ROW_LOCKED;
    }

    /** Called by the handler: after a lapse, it continues only once the database has confirmed the claim. */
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
        long asked = System.nanoTime();
        boolean wasLapsed = trustedUntil().hasPassed();
        Optional<Acknowledgement> answer;
        try {
            answer = isForHandler ? sendFromWorker() : send();
        } catch (SQLException | RuntimeException e) {
            lastFailure = e;
            // An attempt that began in time may have failed only because this process was paused.
            if (wasLapsed) {
                cancelIfLapsed();
            }
            return Result.FAILED;
        }
        lastFailure = null;
        token.state().blockedRenewal(answer.isEmpty() ? Optional.of(lease) : Optional.empty());
        if (answer.isEmpty()) {
            trustedUntil.accumulateAndGet(Deadline.of(asked, lease), Deadline::orLater);
            return Result.ROW_LOCKED;
        }
        if (answer.get().isAccepted()) {
            deadline.accumulateAndGet(Deadline.of(asked, lease), Deadline::orLater);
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
     * After an acknowledgement a refusal is expected. A handler that is about to write still stops at a newer claim.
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

    /** On the handler's thread, a framework's DataSource could return the handler's own connection. */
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
