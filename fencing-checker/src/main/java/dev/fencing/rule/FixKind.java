package dev.fencing.rule;

/** What a fix asks for, so that no code has to search its text. For internal use. */
public enum FixKind {
    /** The code must get the epoch of a claim. */
    TAKE_EPOCH,
    /** The statement lacks a part, so that every database rejects it. */
    COMPLETE_STATEMENT,
    /** A migration or script has no claim, so its write needs an allowance. */
    ALLOW_WRITE,
    /** A method must hold a job's row before it changes the entity. That mends all its changes at once. */
    HOLD_ROW,
    /** javac does not see all that the proof needs. */
    RUN_PLUGIN,
    /** It offers one fix for a worker, and another for code without a claim. */
    DEPENDS_ON_CALLER,
    /** A claim must take only a free job, and give it a new epoch or ticket. */
    CLAIM,
    OTHER
}
