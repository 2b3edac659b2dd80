package dev.fencing.code.commit;

/** Something that has happened on a path, and that keeps it from being joined with the others. */
sealed interface Mark {

    /** MyBatis has only queued a claim check, and has returned no real update count. */
    record Batched() implements Mark {}

    /** The first statement of a {@linkplain LockProofs lock proof} has run. */
    record Locked(ConnectionId connection) implements Mark {}

    /** The persistence context may have loaded a job's row before its claim. This ends with the transaction. */
    record MayHoldOldEntity(ConnectionId connection) implements Mark {}
}
