package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.OutcomeUnknownException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Fences one transaction that a framework begins and ends. Call, in this order:
 *
 * <ol>
 *   <li>{@link #run}, and <b>roll back if it throws</b>;
 *   <li>{@link #beforeCommit}, the commit, and {@link #afterCommit} if it succeeds;
 *   <li>{@link #release} after the commit or rollback, before the connection returns to its pool;
 *   <li>if anything has failed, after the connection has returned to its pool: {@link #resolve}.
 * </ol>
 *
 * <p>On a connection of a {@code FencingDataSource}, the session is marked at the work's first statement, and the claim
 * is checked inside {@code commit()} instead of at the end of {@link #run}. The job's row is then not locked while the
 * framework's callbacks run.
 *
 * <p>Not thread-safe.
 */
public final class TransactionFence {

    private final CommitFence fence;

    public TransactionFence(RunningJob job) {
        this.fence = job.newFence();
    }

    /**
     * Presents the epoch to guards, marks the session so that a worker that takes the job over can end it, runs the
     * work, and checks and locks the claim.
     *
     * @throws ExecutionCancelledException if the claim was lost
     * @throws IllegalStateException if the connection is in auto-commit mode, or this fence has been used
     */
    public <T extends @Nullable Object, X extends Exception> T run(
            Connection transaction, TransactionBody.Work<T, X> work) throws SQLException, X {
        fence.requireUnused(transaction);
        Optional<ConnectionFence> wrapper = ConnectionFence.of(transaction);
        wrapper.ifPresent(found -> found.adopt(fence));
        return fence.<T, X>run(transaction, work, wrapper.isPresent());
    }

    /** Call just before the commit. Takes a round trip only if the lease has run out. Roll back if it throws. */
    public void beforeCommit() throws SQLException {
        fence.beforeCommit();
    }

    /** Records that the commit has succeeded. */
    public void afterCommit() {
        fence.afterCommit();
    }

    /**
     * Removes the epoch and the advisory locks that {@link #run} set on the session. It may be called before
     * {@link #afterCommit}.
     *
     * @throws SQLException if the connection must not be used again
     */
    public void release() throws SQLException {
        fence.release();
    }

    /**
     * Finds out whether the transaction has committed despite a failure, on another connection if necessary.
     *
     * @return true if the transaction has committed; false if it has rolled back and the caller should rethrow the
     *     failure
     * @throws ExecutionCancelledException if it has rolled back and the claim is lost
     * @throws SQLTransactionRollbackException if it has rolled back because the connection broke during the commit
     * @throws OutcomeUnknownException if it may have committed
     */
    public boolean resolve(Throwable failure) throws SQLException {
        return fence.resolve(failure);
    }
}
