package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.FencedOutException;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.store.JobStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;

/**
 * The lock on a job's row of one transaction among several of the same job. It never waits for a lock that another of
 * them holds and cannot release meanwhile.
 */
final class ClaimLock {
    /** The SQLSTATE with which guards refuse a write. */
    private static final String FENCED_OUT = "45FEN";

    private final HeldClaim claim;
    private final FencingToken token;

    ClaimLock(HeldClaim claim) {
        this.claim = claim;
        this.token = claim.token();
    }

    /**
     * Returns only if no newer claim exists and none can be made until the transaction ends.
     *
     * @throws FencedOutException if the claim is lost
     */
    void acquire(Connection transaction) throws SQLException {
        if (claim.isRunning()) {
            acquireWhileRunning(transaction);
        } else {
            acquireAfterEnd(transaction);
        }
    }

    /**
     * Returns only if the row still shows that the transaction has ended the job.
     *
     * @throws FencedOutException if a rescue or a newer claim has changed the row instead
     */
    void requireEnded(Connection transaction, ClaimState.Uncommitted ending) throws SQLException {
        Acknowledgement state = claim.statements().confirm(transaction, token);
        boolean isEnded = state instanceof Acknowledgement.NotHeld notHeld
                && (!ending.isFinal() || claim.home().jobs().isEnded(notHeld.status()));
        if (!isEnded) {
            throw claim.cancel(InternalAccess.fencedOut(state));
        }
    }

    void forget() {
        claim.state().rowLockers().remove(this);
    }

    private void acquireWhileRunning(Connection transaction) throws SQLException {
        // H2 and clusters have no shared row lock. A suspended transaction of this thread keeps its lock until this one
        // has ended.
        boolean isLockedAlready = !claim.dialect().hasSharedRowLocks()
                && claim.state().rowLockers().entrySet().stream()
                        .anyMatch(
                                locker -> !locker.getKey().equals(this) && locker.getValue() == Thread.currentThread());
        if (isLockedAlready && claim.dialect().clusterStep().isPresent()) {
            throw new IllegalStateException(
                    "On a cluster, this transaction cannot check " + token + " while a suspended one has"
                            + " locked the job's row. Run the outer transaction at READ COMMITTED, or end it first.");
        }
        if (isLockedAlready) {
            claim.require(claim.statements().read(transaction, token));
        } else {
            claim.confirm(transaction);
            claim.state().rowLockers().put(this, Thread.currentThread());
        }
    }

    /**
     * Checks a transaction that commits after the job has ended itself, as that of an after-commit listener does. The
     * row is no longer claimed then, but a write is not stale as long as it has this epoch.
     */
    private void acquireAfterEnd(Connection transaction) throws SQLException {
        JobStatements statements = claim.statements();
        if (claim.state().phase() instanceof ClaimState.Uncommitted
                && !statements.isHeldAndUnlocked(transaction, token)
                && statements.read(transaction, token).isAccepted()) {
            throw new IllegalStateException("This transaction would wait for the one that has ended " + token
                    + ". Call tx.completeOnCommit() there instead, or end the job last.");
        }
        Acknowledgement state = statements.confirm(transaction, token);
        if (state.isAccepted() || state instanceof Acknowledgement.NotHeld) {
            return;
        }
        if (claim.state().phase() != ClaimState.Step.ENDED) {
            throw claim.cancel(InternalAccess.fencedOut(state));
        }
        // Not a FencedOutException, which would tell the caller that the job's own transaction had rolled back.
        throw new SQLNonTransientException(
                "Fenced out: " + token + " has finished, and a newer run has begun before this later write.",
                FENCED_OUT);
    }
}
