package dev.fencing.runtime.internal.takeover;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.MariaDb;
import dev.fencing.runtime.internal.jdbc.PostgreSql;
import dev.fencing.runtime.internal.store.ClaimMark;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Marks, finds and ends the database sessions of a claim. A fenced transaction <em>marks</em> its session by taking
 * advisory locks that name its claim. If its worker is paused, the worker that takes the job over finds the session by
 * those locks and ends it. The default methods suit a database without advisory locks.
 */
public interface Sessions {

    static Sessions of(Dialect dialect) {
        if (dialect instanceof MariaDb server) {
            return new MariaDbSessions(server, server.hasSnapshotIsolation());
        }
        return dialect instanceof PostgreSql ? new PostgreSqlSessions() : new H2Sessions(dialect);
    }

    /**
     * Presents the epoch to guards and marks the session's transaction, in one round trip.
     *
     * @param lockWaitSeconds the lock timeout to set if another transaction of the job is still open, since its worker
     *     may be paused
     */
    Marked mark(Connection connection, ClaimMark claim, int lockWaitSeconds) throws SQLException;

    /**
     * Whether the transaction fails if it locks a row that has changed since its snapshot, as the job's row does with
     * each renewal.
     */
    boolean failsOnChangedRows(Connection connection, Marked transaction) throws SQLException;

    /** Whether {@link #failsOnChangedRows} is true above READ COMMITTED. */
    default boolean mayFailOnChangedRows() {
        return true;
    }

    /** Whether the database can find and end the sessions of a claim. */
    default boolean canEnd() {
        return true;
    }

    /** Returns the other sessions that carry this claim's mark, or that of an older claim of the job. */
    default List<Long> markedSessions(Connection connection, ClaimMark claim) throws SQLException {
        return List.of();
    }

    /**
     * Ends the {@link #markedSessions}, unless the claim has a valid lease. One statement both finds and ends a
     * session, so a caller that is paused in between cannot end a session that has since been reused. It works with or
     * without a transaction, and leaves an open one usable.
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
     * Holds an advisory lock for each claim for about 30 ms, to show other workers that this one is not paused. It is
     * one statement in auto-commit mode, so the locks are released even if the worker is paused meanwhile.
     */
    default void signal(Connection connection, List<ClaimMark> claims) throws SQLException {}

    /** Whether a {@link #signal} of this claim is in progress. Requires auto-commit mode. */
    default boolean isSignalled(Connection connection, ClaimMark claim) throws SQLException {
        return false;
    }

    /** Whether the server can report if a past transaction has committed; see {@link Marked#hasCommitted}. */
    default boolean recordsOutcomes() {
        return false;
    }

    /** A fenced transaction whose session has been marked by {@link Sessions#mark}. */
    interface Marked {

        /**
         * Withdraws the epoch and the mark after the commit or rollback.
         *
         * @param mayBeStale whether a worker that is taking the job over may be about to end this session. The call
         *     then waits for that worker, so that the error occurs here and not at the pool's next borrower.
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
}
