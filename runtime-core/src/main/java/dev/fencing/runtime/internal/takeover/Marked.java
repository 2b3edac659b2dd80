package dev.fencing.runtime.internal.takeover;

import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** A fenced transaction whose session has been marked for a claim. */
public interface Marked {

    /**
     * Whether the transaction fails if it locks a row that has changed since its snapshot, as the job's row does with
     * each renewal.
     */
    boolean failsOnChangedRows() throws SQLException;

    /** Whether the server refuses all writes of the transaction. */
    default boolean isReadOnly() {
        return false;
    }

    /** Whether the session's role had the privileges to lock the job's row when it was marked. */
    default boolean mayLockRow() {
        return true;
    }

    /** Whether reading the job table by an index could make unrelated transactions fail. */
    default boolean locksPredicates() {
        return false;
    }

    /** Restores the mark and the epoch after a call that may have ended the transaction, or undone part of it. */
    Marked again() throws SQLException;

    /**
     * Prepares the transaction for locking the job's row, and returns the step that undoes this. Returns empty if it
     * certainly cannot take that lock.
     *
     * @param role the role that made the claim
     */
    default Optional<Jdbc.Cleanup> reachRow(Optional<String> role) throws SQLException {
        return Optional.of(() -> {});
    }

    /** Adds the unchecked mark until this mark is removed. Returns false if the database has no such mark. */
    default boolean markUnchecked() throws SQLException {
        return false;
    }

    /**
     * Withdraws the epoch and the mark after the commit or rollback.
     *
     * @param mayBeStale whether a worker that is taking the job over may be about to end this session. The call then
     *     waits for that worker, so that the error occurs here and not at the pool's next borrower.
     */
    void remove(boolean mayBeStale) throws SQLException;

    /**
     * Asks the server, on another connection, whether this transaction has committed. Empty if the server does not
     * know, or the transaction is still open.
     */
    default Optional<Boolean> hasCommitted(Connection other) throws SQLException {
        return Optional.empty();
    }
}
