package dev.fencing.runtime;

import java.util.Optional;
import java.util.OptionalLong;

/** The result of a fenced write. */
@CheckReturnValue
public sealed interface WriteOutcome {

    /**
     * The write was applied.
     *
     * @param rows the update count; 0 for an insert whose query selected nothing
     */
    record Applied(FencingToken token, long rows) implements WriteOutcome {}

    /**
     * The write was rejected. Do not retry it with this token, or with the same inputs under a new claim.
     *
     * @param row a description of the target rows
     * @param storedEpoch the greatest epoch in those rows: newer than the token's, or equal under strict comparison
     */
    record FencedOut(FencingToken token, String row, long storedEpoch) implements WriteOutcome {}

    /**
     * The row does not exist, or another condition of the statement excluded it.
     *
     * @param row a description of the target rows
     */
    record MissingRow(FencingToken token, String row) implements WriteOutcome {}

    /**
     * The update count differs from the expected one, as when rows are fenced out or missing. Roll back the
     * transaction.
     *
     * @param affected the update count
     * @param expected the expected count
     * @param newerEpoch the greatest epoch in the rows, if it is newer than the token's; the worker must then stop
     */
    record Partial(FencingToken token, String row, long affected, long expected, OptionalLong newerEpoch)
            implements WriteOutcome {}

    /** Returns the token used for the write. */
    FencingToken token();

    /** Returns whether the whole write was applied. */
    default boolean isApplied() {
        return this instanceof Applied;
    }

    /** Returns the rejection if all or part of the write was fenced out. */
    default Optional<FencedOut> fencedOut() {
        if (this instanceof FencedOut out) {
            return Optional.of(out);
        }
        return this instanceof Partial partial && partial.newerEpoch().isPresent()
                ? Optional.of(new FencedOut(
                        partial.token(), partial.row(), partial.newerEpoch().getAsLong()))
                : Optional.empty();
    }

    /**
     * Throws unless the whole write was applied.
     *
     * @throws FencedOutException if any row was fenced out; the worker must stop
     * @throws IncompleteWriteException if rows were missing
     */
    default void orThrow() {
        fencedOut().ifPresent(out -> {
            throw FencedOutException.byRow(out.token(), out.row(), out.storedEpoch());
        });
        if (this instanceof Partial partial) {
            throw new IncompleteWriteException(partial.token() + " wrote " + partial.affected() + " of "
                    + partial.expected() + " rows of " + partial.row() + ". Roll back the transaction.");
        }
        if (this instanceof MissingRow missing) {
            throw new IncompleteWriteException(missing.token() + " found no row to write: " + missing.row());
        }
    }
}
