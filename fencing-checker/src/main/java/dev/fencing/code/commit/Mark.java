package dev.fencing.code.commit;

/** Something that has happened on a path, and that keeps it from being joined with the others. */
sealed interface Mark {

    /** MyBatis has only queued a claim check, and has returned no real update count. */
    record Batched() implements Mark {}

    /** The first statement of a {@linkplain LockProofs lock proof} has run. */
    record Locked(ConnectionId connection) implements Mark {}
}
