package dev.fencing.runtime.spring;

import dev.fencing.runtime.Execution;
import dev.fencing.runtime.JobAccess;
import dev.fencing.runtime.internal.fence.TransactionFence;
import java.sql.SQLException;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Tells a {@link TransactionFence} when Spring commits, so that an exception from one of the application's transaction
 * callbacks is not mistaken for a failure of the commit.
 */
final class CommitProgress implements TransactionSynchronization, PriorityOrdered {

    private final TransactionFence fence;
    private boolean isCommitted;

    CommitProgress(Execution execution) {
        this.fence = new TransactionFence(JobAccess.newRunningJob(execution));
    }

    TransactionFence fence() {
        return fence;
    }

    boolean isCommitted() {
        return isCommitted;
    }

    /**
     * Returns a callback that calls {@link TransactionFence#beforeCommit}. Register it after the work, so that it runs
     * after the application's before-commit callbacks.
     */
    TransactionSynchronization lastBeforeCommit() {
        return new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                try {
                    fence.beforeCommit();
                } catch (SQLException e) {
                    throw SpringFailures.translate(e);
                }
            }
        };
    }

    /** Runs before the application's callbacks, because Spring skips the remaining ones if one of them throws. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
        isCommitted = true;
        fence.afterCommit();
    }
}
