package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The sessions that a running job has marked or keeps out of their pool, each with its thread. None of them may outlast
 * the job, because the next run does not look for them. Thread-safe.
 */
final class JobSessions {

    /** A session with the job's unchecked mark. */
    interface Mark {
        /** Called on the thread that has set the mark, when that stops working for the job. */
        void leave();

        void endSession();
    }

    /** A connection that was closed in a transaction, and has not returned to its pool. */
    interface Kept {
        Connection connection();

        /** Returns the connection to its pool, and returns whether that has rolled writes back. */
        boolean closeKept();
    }

    private final Map<Mark, Thread> marks = new ConcurrentHashMap<>();
    private final Map<Kept, Thread> kept = new ConcurrentHashMap<>();

    void add(Mark mark) {
        marks.put(mark, Thread.currentThread());
    }

    void remove(Mark mark) {
        marks.remove(mark);
    }

    /**
     * Keeps a connection that the job has closed in a transaction which it began by SQL. Such code counts on getting
     * the same session from its pool again, and nobody else may commit the job's writes.
     */
    void keep(Kept connection) {
        kept.put(connection, Thread.currentThread());
    }

    /** Returns the kept connection of this thread that leads to the same place as the borrowed one, if any. */
    Optional<Kept> takeKept(Connection borrowed) throws SQLException {
        for (Kept fence : ofThisThread(kept)) {
            if (Jdbc.unwrap(borrowed, OwnConnection.Bypassable.class).isEmpty()
                    && isAlike(fence.connection(), borrowed)) {
                kept.remove(fence);
                return Optional.of(fence);
            }
        }
        return Optional.empty();
    }

    /**
     * Called when this thread stops working for the job.
     *
     * @throws IllegalStateException if it has left a transaction open that nobody could commit any more
     */
    void leave() {
        boolean hasLostWork = false;
        for (Kept fence : ofThisThread(kept)) {
            kept.remove(fence);
            hasLostWork |= fence.closeKept();
        }
        ofThisThread(marks).forEach(Mark::leave);
        if (hasLostWork) {
            throw new IllegalStateException(
                    "The job began a transaction with SQL, closed its connection and ended"
                            + " without COMMIT. The transaction was rolled back. Send COMMIT or ROLLBACK before the job returns.");
        }
    }

    /** Ends the marked sessions of the tasks that the job has not waited for. */
    void endThoseOfOtherThreads() {
        marks.forEach((mark, thread) -> {
            if (thread != Thread.currentThread()) {
                mark.endSession();
            }
        });
    }

    private static boolean isAlike(Connection first, Connection second) throws SQLException {
        return Objects.equals(first.getMetaData().getURL(), second.getMetaData().getURL())
                && Objects.equals(first.getCatalog(), second.getCatalog())
                && Objects.equals(
                        first.getMetaData().getUserName(), second.getMetaData().getUserName());
    }

    private static <T> List<T> ofThisThread(Map<T, Thread> all) {
        List<T> own = new ArrayList<>();
        all.forEach((each, thread) -> {
            if (thread == Thread.currentThread()) {
                own.add(each);
            }
        });
        return own;
    }
}
