package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The part of a {@link Dialect} that marks, finds and ends the database sessions of a claim. The defaults are those of
 * a database without advisory locks.
 */
interface Sessions {

    /**
     * Presents the epoch to guards and marks the session's transaction, in one round trip.
     *
     * @param lockWaitSeconds bounds the transaction's lock waits if another transaction of the job is still open
     */
    Marked mark(Connection connection, ClaimMark claim, int lockWaitSeconds) throws SQLException;

    /** Whether the transaction fails if it locks a row that has changed since its snapshot, as by a renewal. */
    boolean failsOnChangedRows(Connection connection, Marked transaction) throws SQLException;

    /** Returns the other sessions that carry this claim's mark, or that of an older claim of the job. */
    default List<Long> markedSessions(Connection connection, ClaimMark claim) throws SQLException {
        return List.of();
    }

    /**
     * Ends the {@link #markedSessions}, unless the claim has a valid lease. The statement that ends a session also
     * finds it, so the caller may be paused at any point. Requires no transaction, and leaves an open one usable.
     *
     * @return the sessions that were ended
     * @throws SQLException also if the database user may not end them
     */
    default List<Long> endSessions(Connection connection, ClaimMark claim) throws SQLException {
        return List.of();
    }

    /** Whether one of the {@link #markedSessions} may be waiting for a lock. */
    default boolean isWaiting(Connection connection, ClaimMark claim) throws SQLException {
        return false;
    }

    /** Returns other sessions that may hold locks for the job. They are only reported, never ended. */
    List<Long> blockingSessions(Connection connection, ClaimMark claim) throws SQLException;

    /**
     * Shows for about 30 ms that the claim's holder is running. It is one statement in auto-commit mode, so the signal
     * ends even if the holder is paused.
     */
    default void signal(Connection connection, ClaimMark claim) throws SQLException {}

    /** Whether a {@link #signal} is being given now. Requires auto-commit mode. */
    default boolean isSignalled(Connection connection, ClaimMark claim) throws SQLException {
        return false;
    }

    /**
     * Makes the server end this session if its transaction is idle for so long. Only for the runtime's own short
     * transactions, which are idle only if the process is paused.
     *
     * @return what to run after the transaction
     */
    default Jdbc.Cleanup limitIdleTime(Connection connection, int seconds) throws SQLException {
        return () -> {};
    }

    /** Whether {@link Marked#hasCommitted} can answer. */
    default boolean recordsOutcomes() {
        return false;
    }

    /** A marked transaction. */
    interface Marked {

        /**
         * Withdraws the epoch and the mark after the commit or rollback.
         *
         * @param mayBeStale whether a successor may be ending this session. If it is, this call fails, so that the
         *     pool's next borrower does not.
         */
        void remove(boolean mayBeStale) throws SQLException;

        /** Asks the server through another connection. Empty if it does not know, or the transaction is still open. */
        default Optional<Boolean> hasCommitted(Connection other) throws SQLException {
            return Optional.empty();
        }
    }
}
