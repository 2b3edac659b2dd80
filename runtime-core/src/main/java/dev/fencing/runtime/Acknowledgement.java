package dev.fencing.runtime;

/** The result of renewing, completing, failing or releasing a claim. */
@CheckReturnValue
public sealed interface Acknowledgement {

    /** The claim was current, and the operation succeeded. */
    record Accepted(FencingToken token) implements Acknowledgement {}

    /**
     * The job has been claimed again, its named lease has been revoked, or the database has lost the claim. Nothing was
     * changed.
     *
     * @param currentEpoch the epoch in the job's row, which is greater than the token's only in the first case
     */
    record Superseded(FencingToken token, long currentEpoch) implements Acknowledgement {}

    /**
     * The job was already completed, failed, released or rescued, and has not been claimed since. Nothing was changed.
     *
     * @param status the job's status
     */
    record NotHeld(FencingToken token, String status) implements Acknowledgement {}

    /** The job's row does not exist. */
    record MissingJob(FencingToken token) implements Acknowledgement {}

    /** Returns the token of the claim that the operation was for. */
    FencingToken token();

    /** Returns whether the claim was current. */
    default boolean isAccepted() {
        return this instanceof Accepted;
    }

    /**
     * Throws unless the claim was current.
     *
     * @throws FencedOutException if the claim was lost
     */
    default void orThrow() {
        if (!isAccepted()) {
            throw FencedOutException.by(this);
        }
    }
}
