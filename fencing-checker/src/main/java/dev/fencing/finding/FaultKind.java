package dev.fencing.finding;

/**
 * What a check has found, where a later verdict needs to know more than the rule. Unlike a {@link FixKind}, it stays
 * the same when the fix is reworded.
 */
public enum FaultKind {
    OTHER,
    /** The part of a rule that is an error, while its other findings are {@linkplain Rule#hasWarnings warnings}. */
    SEVERE,
    /** The statement lacks a part, so that every database rejects it. */
    INCOMPLETE_STATEMENT,
    /** The statement relies on those of the worker, which javac does not see. */
    UNSEEN_WORKER,
    /** The statement relies on another one, which is wrong, missing or was not read. */
    OTHER_STATEMENT,
    /** The statement claims a job outside a {@code @ClaimStatement} method. */
    UNMARKED_CLAIM,
    /** The value that is used as the epoch is not that of a claim. */
    OTHER_EPOCH,
    /** The write may be on another pool because of an injection, which a bean that javac does not see may settle. */
    UNCLEAR_INJECTION,
    /** Every path to the write begins in a method that nothing calls. */
    UNUSED_CODE,
    /** The write is in an old migration. It is not shown, and only keeps the entry that a baseline may have for it. */
    OLD_WRITE
}
