package dev.fencing.runtime.internal.jdbc;

/** The questions that the wrapper asks a {@link Dialect} about how its sessions behave. */
public enum Trait {
    /** DDL, BEGIN, a procedure or a change of the auto-commit mode may commit an open transaction. */
    IMPLICIT_COMMITS,
    /** A setting can be local to a transaction, and a rollback undoes any setting that was made in it. */
    TRANSACTIONAL_SETTINGS,
    /** The locks that mark a transaction end with it. */
    TRANSACTIONAL_MARKS,
    /** The driver knows whether a transaction has begun, without a round trip and whichever SQL began it. */
    REPORTS_TRANSACTION_STATE,
    /** The server can say whether the open transaction has written. */
    REPORTS_WRITES,
    /** Any query takes the transaction's snapshot, after which it is too late to set its level or to lock a table. */
    SNAPSHOT_AT_FIRST_QUERY,
    /** Several statements can share a round trip, and the server skips the rest after one has failed. */
    PIPELINES,
    /** A result with a fetch size blocks the connection until it is read, even in auto-commit mode. */
    STREAMS_IN_AUTO_COMMIT,
    /** The driver applies JDBC's read-only flag to transactions, and not to statements in auto-commit mode. */
    READ_ONLY_FLAG_NEEDS_TRANSACTION,
    /** A session can write the tables of every database on its server. */
    WRITES_ACROSS_DATABASES,
    /**
     * A prepared statement fails once after DDL has changed its result. Only in auto-commit mode does the driver hide
     * that.
     */
    REFUSES_OUTDATED_PLANS,
    /** One SET can assign several variables. */
    SETS_SEVERAL_VARIABLES,
    /** SET evaluates expressions, which may call functions that write. */
    SET_EVALUATES,
    /** LOCK TABLE is part of the open transaction, and its lock ends with that. */
    TRANSACTIONAL_TABLE_LOCKS,
    /** Statements such as VACUUM fail in a transaction. */
    MAINTENANCE_OUTSIDE_TRANSACTIONS,
    /** SQL can ask about the previous statement, as with ROW_COUNT(). */
    DIAGNOSTICS,
    /** Comments are standard SQL, and dollar signs quote text. No setting changes where they end. */
    STANDARD_COMMENTS
}
