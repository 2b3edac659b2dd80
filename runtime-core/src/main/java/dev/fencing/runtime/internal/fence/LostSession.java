package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.OutcomeUnknownException;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.NetworkTimeout;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.store.ClaimMark;
import dev.fencing.runtime.internal.store.JobStatements;
import dev.fencing.runtime.internal.takeover.Marked;
import dev.fencing.runtime.internal.takeover.Takeover;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/**
 * Uses another connection to find out whether a fenced transaction has committed, after its own connection broke or its
 * session was ended.
 */
record LostSession(
        DataSource dataSource,
        Dialect dialect,
        JobStatements statements,
        Takeover takeover,
        ClaimMark claim,
        FencingToken token,
        Marked marked,
        Throwable failure) {

    LostSession(HeldClaim claim, Marked marked, Throwable failure) {
        this(
                claim.dataSource(),
                claim.dialect(),
                claim.statements(),
                claim.takeover(),
                claim.mark(),
                claim.token(),
                marked,
                failure);
    }

    /**
     * How long to wait for the server to finish the transaction, and for the worker that has ended its session to claim
     * the job.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(20);

    /** How many connections to try. The pool may hold others that broke at the same time. */
    private static final int ATTEMPTS = 3;

    /**
     * Whether the transaction has committed, and whether the claim is still current.
     *
     * @param refusal the state of the job's row if the claim is no longer current
     */
    record Outcome(boolean isCommitted, Optional<Acknowledgement> refusal) {

        static Outcome of(boolean isCommitted, Acknowledgement state) {
            return new Outcome(isCommitted, state.isAccepted() ? Optional.empty() : Optional.of(state));
        }
    }

    /**
     * The state of the job's row.
     *
     * @param isFinished whether the lost transaction has released its lock on the row, so that it can no longer commit
     */
    private record Row(Acknowledgement state, boolean isFinished) {}

    /**
     * Returns the outcome if the session was lost before the commit was sent. The transaction has then rolled back, and
     * the only question is whether the claim is lost too.
     */
    Outcome beforeCommit() {
        return onOtherConnection(connection -> Optional.of(
                        Outcome.of(false, awaitFinalState(connection).state())))
                .orElse(new Outcome(false, Optional.empty()));
    }

    /**
     * Returns the outcome if the session was lost after the commit was sent. PostgreSQL reports it by transaction id.
     * Otherwise it is inferred from the job's row, if the transaction was to end the job.
     *
     * @param ending the completion, failure, retry or release in the transaction, if any
     */
    Outcome duringCommit(Optional<ClaimState.Uncommitted> ending) throws OutcomeUnknownException {
        return onOtherConnection(connection -> {
                    Row row = awaitFinalState(connection);
                    Optional<Boolean> isCommitted = marked.hasCommitted(connection);
                    if (isCommitted.isEmpty() && ending.isPresent() && row.isFinished()) {
                        isCommitted = hasEndedJob(connection, row.state(), ending.get());
                    }
                    return isCommitted.map(committed -> Outcome.of(committed, row.state()));
                })
                .orElseThrow(() -> InternalAccess.outcomeUnknown(token, failure));
    }

    void reportLockTimeout() {
        onOtherConnection(connection -> {
            takeover.sessions().reportLockTimeout(connection, claim);
            return Optional.empty();
        });
    }

    private Optional<Boolean> hasEndedJob(Connection connection, Acknowledgement state, ClaimState.Uncommitted ending)
            throws SQLException {
        if (state.isAccepted()) {
            return Optional.of(false);
        }
        // Only a claim that has not ended is revoked, and a database that has lost the claim has lost its end too.
        if (state instanceof Acknowledgement.Superseded lost && lost.currentEpoch() <= token.epoch()) {
            return Optional.of(false);
        }
        // The job has this claim's epoch but is no longer claimed, so either the commit or a rescue changed its status.
        // A rescue needs an expired lease, and never makes a job done or failed.
        if (state instanceof Acknowledgement.NotHeld notHeld
                && (claim.jobs().isEnded(notHeld.status())
                        || !ClaimState.of(token).mayHaveExpired())) {
            return Optional.of(true);
        }
        boolean isRolledBack = ClaimState.of(token).isNamedLease()
                ? takeover.expired().isTakeoverRecorded(connection, claim)
                : ending.isFinal() && !(state instanceof Acknowledgement.MissingJob);
        return isRolledBack ? Optional.of(false) : Optional.empty();
    }

    private Row awaitFinalState(Connection connection) throws SQLException {
        Deadline deadline = Deadline.after(TIMEOUT);
        while (true) {
            boolean isUnlocked = statements.isHeldAndUnlocked(connection, token);
            boolean isExpired =
                    takeover.expired().claimable(connection, token.jobId()).isPresent();
            Acknowledgement state = statements.read(connection, token);
            if (!state.isAccepted() || (isUnlocked && !isExpired) || deadline.hasPassed()) {
                // On a cluster, the transaction may still be committing on another node, whose locks are not seen here.
                return new Row(
                        state,
                        !state.isAccepted()
                                || (isUnlocked && dialect.clusterStep().isEmpty()));
            }
            LockSupport.parkNanos(PROBE_INTERVAL.toNanos());
        }
    }

    private Optional<Outcome> onOtherConnection(Jdbc.Work<Optional<Outcome>> query) {
        int seconds = NetworkTimeout.seconds(ClaimState.of(token).lease());
        Deadline deadline = Deadline.after(TIMEOUT);
        // Clear the interrupt flag meanwhile: a cancellation interrupts the handler at about this time, and pools lend
        // no connection to an interrupted thread.
        boolean wasInterrupted = false;
        try {
            for (int attempt = 0; attempt < ATTEMPTS && (attempt == 0 || !deadline.hasPassed()); attempt++) {
                wasInterrupted |= Thread.interrupted();
                try {
                    return OwnWork.inOwnStatement(
                            dataSource, connection -> NetworkTimeout.within(connection, seconds, query));
                } catch (SQLException | RuntimeException e) {
                    failure.addSuppressed(e);
                }
            }
            return Optional.empty();
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
