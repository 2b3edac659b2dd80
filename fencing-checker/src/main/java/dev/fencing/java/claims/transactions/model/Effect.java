package dev.fencing.java.claims.transactions.model;

/** What a method may do, itself or in its callees. */
public enum Effect {
    /** It runs a statement, or begins or ends a transaction. */
    DATABASE,
    /** A proxy or a template begins a transaction for it. */
    BEGINS,
    /** It may do more to its caller's transaction than send statements whose failures it lets out. */
    INTERFERES,
    /** It sends a statement that may commit, such as one with an unknown part. */
    MAY_COMMIT,
    /** It runs a claim check, or a query that was meant to be one. */
    CHECKS,
    /** It runs a write that has its claim check in the same statement. */
    CHECKS_IN_WRITE,
    /** It queries a claim table. */
    READS_JOBS,
    /** It does so by neither a key nor an epoch. */
    SEARCHES_JOBS,
    /** It tries to lock rows of a claim table, with a query that is no claim check. */
    LOCKS_JOBS,
    /** It locks one such row by its key. */
    LOCKS_KEY,
    /** It may put a job's entity into the persistence context. */
    LOADS_JOBS,
    /** It may clear that context, or change jobs behind it. */
    BYPASSES_ENTITIES,
    /** It may add a job to a claim table. */
    ENQUEUES,
    /** It takes a claim from a thread-local variable. */
    READS_CONTEXT,
    /** It passes a claim to a method whose body or SQL javac does not see. */
    UNSEEN,
    /** It throws a checked exception that it does not declare. */
    SNEAKS
}
