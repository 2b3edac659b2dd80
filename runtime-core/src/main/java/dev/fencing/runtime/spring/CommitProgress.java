package dev.fencing.runtime.spring;

import dev.fencing.runtime.TransactionFence;
import java.sql.SQLException;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.support.TransactionSynchronization;

/** Tells a fence when Spring commits, so that a callback's failure is not taken for a failure of the commit. */
final class CommitProgress implements TransactionSynchronization, PriorityOrdered {

    private final TransactionFence fence;
    private boolean isCommitted;

    CommitProgress(TransactionFence fence) {
        this.fence = fence;
    }

    TransactionFence fence() {
        return fence;
    }

    boolean isCommitted() {
        return isCommitted;
    }

    /** Register it after the work, so that it follows the application's before-commit callbacks. */
    TransactionSynchronization lastBeforeCommit() {
        return new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                try {
                    fence.beforeCommit();
                } catch (SQLException e) {
                    throw FencedTransactions.translate(e);
                }
            }
        };
    }

    /** First, because a callback that throws keeps Spring from calling the later ones. */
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
