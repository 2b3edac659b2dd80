package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Trait;

/** What a piece of SQL may do to its transaction. In doubt, {@link SqlShape} chooses the kind that is checked more. */
public enum StatementKind {
    /** A query that takes no lock. It can still write if it calls a function that does. */
    READ,
    /** Reads or changes a setting, or sets a savepoint. It takes no snapshot, and may have to come first. */
    SETTING,
    /** PostgreSQL's LOCK TABLE, which must come before the snapshot to see the writers that it has waited for. */
    LOCK,
    /** A query that locks rows, as with FOR UPDATE. */
    LOCKING_READ,
    /** A query that may write. */
    QUERY,
    /** One INSERT, UPDATE, DELETE, MERGE or REPLACE. */
    WRITE,
    /** Begins a transaction or changes auto-commit. Except on PostgreSQL, that may commit an open transaction. */
    BEGIN,
    COMMIT,
    ROLLBACK,
    ROLLBACK_TO_SAVEPOINT,
    /** Ends the transaction and may begin another, as COMMIT AND CHAIN does. */
    ENDING,
    /** DDL, a procedure call, or several statements. Only PostgreSQL keeps it from committing an open transaction. */
    OTHER,
    /** As {@link #OTHER}, but it may control transactions on every database. */
    SCRIPT;

    /** Whether it is one statement, whose writes are part of the transaction in which it runs. */
    boolean isPlain() {
        return this == LOCKING_READ || this == QUERY || this == WRITE;
    }

    /** Whether it certainly leaves an open transaction open. */
    boolean cannotCommit(Dialect dialect) {
        return isPlain() || (this == OTHER && !dialect.has(Trait.IMPLICIT_COMMITS));
    }

    boolean mayWrite() {
        return this == QUERY || this == WRITE || this == OTHER || this == SCRIPT;
    }
}
