package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;

/**
 * The claim check of one transaction among several of the same job: it locks the job's row, but never waits for a lock
 * that another of them holds and cannot release meanwhile.
 */
final class ClaimLock {
    /** The SQLSTATE with which guards refuse a write. */
    private static final String FENCED_OUT = "45FEN";

    private final Arbiter arbiter;
    private final FencingToken token;

    ClaimLock(Arbiter arbiter, FencingToken token) {
        this.arbiter = arbiter;
        this.token = token;
    }

    /**
     * Returns only if no newer claim exists and none can be made until the transaction ends.
     *
     * @throws FencedOutException if the claim is lost
     */
    void acquire(Connection transaction) throws SQLException {
        try {
            if (token.state().phase() == ClaimState.Step.RUNNING) {
                acquireWhileRunning(transaction);
            } else {
                acquireAfterEnd(transaction);
            }
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        }
    }

    /**
     * Returns only if the row still shows that the transaction has ended the job.
     *
     * @throws FencedOutException if a rescue or a newer claim has changed the row instead
     */
    void requireEnded(Connection transaction, ClaimState.Uncommitted ending) throws SQLException {
        Acknowledgement state = arbiter.statements().confirm(transaction, token);
        boolean isEnded = state instanceof Acknowledgement.NotHeld notHeld
                && (!ending.isFinal() || arbiter.jobs().isEnded(notHeld.status()));
        if (!isEnded) {
            throw FencedOutException.by(state);
        }
    }

    void forget() {
        token.state().rowLockers().remove(this);
    }

    private void acquireWhileRunning(Connection transaction) throws SQLException {
        // H2 has no shared row lock. A suspended transaction of this thread keeps its lock until this one has ended.
        boolean isLockedAlready = !arbiter.dialect().hasSharedRowLocks()
                && token.state().rowLockers().entrySet().stream()
                        .anyMatch(
                                locker -> !locker.getKey().equals(this) && locker.getValue() == Thread.currentThread());
        if (isLockedAlready) {
            arbiter.statements().read(transaction, token).orThrow();
        } else {
            arbiter.confirm(transaction, token).orThrow();
            token.state().rowLockers().put(this, Thread.currentThread());
        }
    }

    /**
     * Checks a transaction that commits after the job has ended itself, as that of an after-commit listener does. The
     * row is no longer claimed then, but a write is not stale as long as it has this epoch.
     */
    private void acquireAfterEnd(Connection transaction) throws SQLException {
        JobStatements statements = arbiter.statements();
        if (token.state().phase() instanceof ClaimState.Uncommitted
                && !statements.isHeldAndUnlocked(transaction, token)
                && statements.read(transaction, token).isAccepted()) {
            throw new IllegalStateException("This transaction would wait for the one that has ended " + token
                    + ". Call tx.completeOnCommit() there instead, or end the job last.");
        }
        Acknowledgement state = statements.confirm(transaction, token);
        if (state.isAccepted() || state instanceof Acknowledgement.NotHeld) {
            return;
        }
        if (token.state().phase() != ClaimState.Step.ENDED) {
            throw FencedOutException.by(state);
        }
        // Not a FencedOutException, which would tell the caller that the job's own transaction had rolled back.
        throw new SQLNonTransientException(
                "Fenced out: " + token + " has finished, and a newer run has begun before this later write.",
                FENCED_OUT);
    }
}
