package dev.fencing.runtime.internal.takeover;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.MariaDb;
import dev.fencing.runtime.internal.jdbc.PostgreSql;
import dev.fencing.runtime.internal.store.ClaimMark;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Marks, finds and ends the database sessions of a claim. A fenced transaction <em>marks</em> its session by taking
 * advisory locks that name its claim. If its worker is paused, the worker that takes the job over finds the session by
 * those locks and ends it. The default methods suit a database without advisory locks.
 *
 * <p>A session that may commit without locking the job's row carries an <em>unchecked mark</em> as well. The worker
 * that takes the job over does not begin until no session has that mark.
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
     * @param depth how many claims of enclosing jobs have marked this transaction
     */
    Marked mark(Connection connection, ClaimMark claim, int lockWaitSeconds, int depth) throws SQLException;

    /**
     * Gives the session the unchecked mark, and presents the epoch, until the mark is removed. Check the claim
     * afterwards. Returns empty if a mark cannot outlast a transaction on this connection.
     */
    default Optional<Unchecked> markSession(Connection connection, ClaimMark claim) throws SQLException {
        return Optional.empty();
    }

    /** Returns the sessions with the unchecked mark of this claim or an older one. */
    default List<Long> uncheckedSessions(Connection connection, ClaimMark claim) throws SQLException {
        return List.of();
    }

    /** Ends those of the {@link #uncheckedSessions} that the filter accepts, whatever the state of the lease. */
    default void endUnchecked(Connection connection, ClaimMark claim, LongPredicate filter) throws SQLException {}

    /** Whether {@link Marked#failsOnChangedRows} is true above READ COMMITTED. */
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
     * @param ignoresLease true if an operator stops the job
     * @return the sessions that were ended
     * @throws SQLException also if the database user may not end them
     */
    default List<Long> endSessions(Connection connection, ClaimMark claim, boolean ignoresLease) throws SQLException {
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

    /**
     * A mark from {@link Sessions#markSession}.
     *
     * @param session the server's id of the session
     * @param removal removes the mark and withdraws the epoch
     */
    record Unchecked(long session, Jdbc.Cleanup removal) {}
}
