package dev.fencing.sql.proof;

/** What a write's condition proves about the row's epoch compared with the claim's epoch, from weakest to strongest. */
public enum Strength {
    /** The row's epoch is at most the claim's epoch, as {@code writer_epoch <= :epoch} proves. */
    AT_MOST,
    /**
     * The row's epoch is less than the claim's epoch, or they are equal and the row's sequence number is less than the
     * write's, as {@code (writer_epoch, writer_seq) < (:epoch, :step)} proves.
     */
    IN_SEQUENCE,
    /** The row's epoch is less than the claim's epoch, as {@code writer_epoch < :epoch} proves, or it is NULL. */
    OLDER
}
