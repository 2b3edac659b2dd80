package dev.fencing.proof;

/** How a condition bounds the row's epoch by the claim's epoch, from weakest to strongest. */
public enum Strength {
    /** The row's epoch is at most the claim's. */
    AT_MOST,
    /** The row's epoch is older, or it is equal and the row's sequence number is smaller. */
    IN_SEQUENCE,
    /** The row's epoch is older or NULL. */
    OLDER
}
