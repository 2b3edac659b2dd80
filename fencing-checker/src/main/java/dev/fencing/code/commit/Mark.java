package dev.fencing.code.commit;

/** Something that has happened on a path, and that keeps it from being joined with the others. */
sealed interface Mark {

    /** MyBatis has only queued a claim check, and has returned no real update count. */
    record Batched() implements Mark {}

    /** The first statement of a {@linkplain LockProofs lock proof} has run. */
    record Locked(ConnectionId connection) implements Mark {}

    /** The persistence context may have loaded a job's row before its claim. */
    record MayHoldOldEntity(ConnectionId connection) implements OfTransaction {}

    /** A claim method has returned, and the transaction of its statement goes on. */
    record Uncommitted(ConnectionId connection) implements OfTransaction {}

    /** That transaction has been rolled back. */
    record RolledBack() implements Mark {}

    /** A check of this claim has found no row. */
    record Missed(ClaimId claim) implements Mark {}

    /** A mark that ends with the transaction of a connection. */
    sealed interface OfTransaction extends Mark {
        ConnectionId connection();
    }
}
