package dev.fencing.java.claims.transactions.state;

/** Something that has happened on a path, and that keeps it from being joined with the others. */
public sealed interface PathMark {

    /** MyBatis has only queued a claim check, and has returned no real update count. */
    record Batched() implements PathMark {}

    /** The first statement of a lock proof has run. */
    record Locked(ConnectionId connection) implements PathMark {}

    /** The persistence context may have a job's entity. */
    record Loaded(ConnectionId connection, How how) implements OfTransaction {
        public enum How {
            /** A query for the job, or its claim, has loaded it. */
            ITSELF,
            /** The sources show an aspect, a step of the web request or an association that loads jobs. */
            IMPLICITLY,
            /** Other code may have, as through an association. */
            POSSIBLY,
            /** It is up to date for as long as its lock lasts. */
            LOCKED
        }
    }

    /**
     * Is on all paths of a run whose locks are in the transactions of isolated callees. No lock is then in the context
     * of the first method, so what is {@link Loaded} there keeps no paths apart. A joined path has the loads of both.
     * Those in the callees' own contexts still keep paths apart, because they decide whether a lock counts.
     */
    record JoinsLoads() implements PathMark {}

    /** A job's entity has changes that JPA has not sent. */
    record Unflushed(ConnectionId connection) implements OfTransaction {}

    /** A locked row has been claimed. The epoch is its raised column, or the identity of its ticket. */
    record Claimed(int row, Object epoch) implements PathMark {}

    /** A claim method has returned, and the transaction of its statement goes on. */
    record Uncommitted(ConnectionId connection) implements OfTransaction {}

    /** That transaction has been rolled back. */
    record RolledBack() implements PathMark {}

    /**
     * The code is a callback whose statements need not be followed: its caller has no transaction, or any of them may
     * end that.
     */
    record IgnoresCaller() implements PathMark {}

    /**
     * A check of this claim has found no row. During a run, use it only through {@link State#hasMissed} and
     * {@link State#withMissed}, which record the access.
     */
    record Missed(ClaimId claim) implements PathMark {}

    /** A mark that ends with the transaction of a connection. */
    sealed interface OfTransaction extends PathMark {
        ConnectionId connection();
    }
}
