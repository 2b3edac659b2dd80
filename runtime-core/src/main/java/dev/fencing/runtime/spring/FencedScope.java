package dev.fencing.runtime.spring;

import dev.fencing.runtime.FencedTransaction;
import dev.fencing.runtime.FencingDataSource;
import dev.fencing.runtime.internal.fence.ThreadScope;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Marks the current Spring transaction as fenced. If its pool is not a {@link FencingDataSource}, it cannot be
 * suspended before the commit, as by {@code REQUIRES_NEW}, because writes during the suspension would commit without a
 * check.
 */
final class FencedScope implements TransactionSynchronization, PriorityOrdered {

    private final FencedTransaction transaction;
    private final Connection connection;
    private final boolean isWrapped;
    private boolean isCommitted;

    FencedScope(FencedTransaction transaction, Connection connection, boolean isWrapped) {
        this.isWrapped = isWrapped;
        this.transaction = transaction;
        this.connection = connection;
    }

    /** Returns the scope of this thread's transaction, if that is fenced and still open. */
    static Optional<FencedScope> current() {
        if (!ThreadScope.isInJob() || !TransactionSynchronizationManager.isSynchronizationActive()) {
            return Optional.empty();
        }
        return TransactionSynchronizationManager.getSynchronizations().stream()
                .filter(FencedScope.class::isInstance)
                .map(FencedScope.class::cast)
                .filter(scope -> !scope.isCommitted)
                .findFirst();
    }

    static boolean isCurrent(FencedTransaction transaction) {
        return current().filter(scope -> scope.transaction.equals(transaction)).isPresent();
    }

    FencedTransaction transaction() {
        return transaction;
    }

    /** Returns the transaction's JDBC isolation level. */
    int isolation() throws SQLException {
        return connection.getTransactionIsolation();
    }

    /** Runs before other synchronizations, so that none has unbound its resource when {@link #suspend} throws. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
        isCommitted = true;
    }

    @Override
    public void suspend() {
        if (!isCommitted && !isWrapped) {
            throw new IllegalStateException(
                    "This call would leave the fenced transaction and commit without a claim check. "
                            + SpringFailures.WRAP_THE_POOL);
        }
    }
}
