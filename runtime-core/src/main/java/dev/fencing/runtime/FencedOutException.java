package dev.fencing.runtime;

import java.util.OptionalLong;

/**
 * Thrown when a claim is lost: a newer claim has written the row or taken the job, or the job is no longer held.
 *
 * <p>Do not retry, because the same epoch is always rejected. A deadlock or serialization failure throws
 * {@link java.sql.SQLTransactionRollbackException} instead.
 */
public final class FencedOutException extends ExecutionCancelledException {

    private static final long serialVersionUID = 1L;

    private final long storedEpoch;

    private FencedOutException(FencingToken token, long storedEpoch, String message) {
        super(token, message);
        this.storedEpoch = storedEpoch;
    }

    static FencedOutException byRow(FencingToken token, String row, long storedEpoch) {
        String reason = storedEpoch == token.epoch() ? equalEpochReason(token) : "a newer claim has written it";
        return new FencedOutException(
                token,
                storedEpoch,
                "fenced out: " + row + " is at epoch " + storedEpoch + " and rejected " + token + ": " + reason);
    }

    /**
     * Explains why a row rejected the epoch that it already has. Usually this claim has written the row before, but
     * with per-job counters another job may have the same epoch.
     */
    private static String equalEpochReason(FencingToken token) {
        String alreadyWritten = "this claim has already written it, and the statement allows one write per claim";
        return token.counter() instanceof EpochCounter.Shared
                ? alreadyWritten
                : alreadyWritten + ". If several jobs write this row, use a shared counter";
    }

    static FencedOutException by(Acknowledgement refusal) {
        if (refusal instanceof Acknowledgement.Superseded superseded) {
            return bySuccessor(superseded.token(), superseded.currentEpoch());
        }
        if (refusal instanceof Acknowledgement.NotHeld notHeld) {
            return notHeld(notHeld.token(), notHeld.status());
        }
        return jobDeleted(refusal.token());
    }

    private static FencedOutException bySuccessor(FencingToken token, long currentEpoch) {
        if (currentEpoch <= token.epoch()) {
            return new FencedOutException(
                    token,
                    -1,
                    "no longer held: " + token + " was revoked by another instance after its lease had expired,"
                            + " or the database has lost the claim in a failover or restore");
        }
        return new FencedOutException(
                token, currentEpoch, "superseded: " + token + " was taken over by epoch " + currentEpoch);
    }

    private static FencedOutException notHeld(FencingToken token, String status) {
        return new FencedOutException(token, -1, "no longer held: " + token + " now has the status '" + status + "'");
    }

    private static FencedOutException jobDeleted(FencingToken token) {
        return new FencedOutException(token, -1, "no longer held: " + token + " was deleted");
    }

    /** Returns the conflicting epoch, or empty if the claim was lost without a newer one. */
    OptionalLong storedEpoch() {
        return storedEpoch < 0 ? OptionalLong.empty() : OptionalLong.of(storedEpoch);
    }
}
