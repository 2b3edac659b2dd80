package dev.fencing.runtime.spring;

import dev.fencing.runtime.Execution;
import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.FencedTransaction;
import dev.fencing.runtime.FencingDataSource;
import dev.fencing.runtime.JobAccess;
import dev.fencing.runtime.internal.fence.ConnectionFence;
import dev.fencing.runtime.internal.fence.ThreadScope;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.log.LogAccessor;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The steps of a fenced transaction on a Spring transaction manager. */
final class SpringTransaction {

    private static final LogAccessor LOGGER = new LogAccessor("dev.fencing.runtime.spring.FencedTransactions");

    private final PlatformTransactionManager manager;
    private final DataSource dataSource;
    private final Isolation isolation;
    private final int timeoutSeconds;

    SpringTransaction(PlatformTransactionManager manager, DataSource dataSource) {
        this(manager, dataSource, Isolation.DEFAULT, TransactionDefinition.TIMEOUT_DEFAULT);
    }

    private SpringTransaction(
            PlatformTransactionManager manager, DataSource dataSource, Isolation isolation, int timeoutSeconds) {
        this.manager = manager;
        this.dataSource = dataSource;
        this.isolation = isolation;
        this.timeoutSeconds = timeoutSeconds;
    }

    SpringTransaction withIsolation(Isolation level) {
        return new SpringTransaction(manager, dataSource, level, timeoutSeconds);
    }

    SpringTransaction withTimeout(int seconds) {
        return new SpringTransaction(manager, dataSource, isolation, seconds);
    }

    /** Begins a transaction, runs the work, flushes, checks the claim and commits. */
    <T extends @Nullable Object, X extends Exception> T run(Execution execution, FencedTransaction.Work<T, X> work)
            throws X {
        CommitProgress progress = new CommitProgress(execution);
        try {
            return JobThread.run(() -> attempt(execution, progress, work));
        } catch (DataAccessException | UnexpectedRollbackException failure) {
            if (!progress.isCommitted()) {
                throwIfSuperseded(execution, failure);
            }
            throw failure;
        }
    }

    /** Returns the connection of this thread's transaction. */
    Connection connection() {
        if (TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder holder) {
            return holder.getConnection();
        }
        throw new IllegalStateException("The transaction manager does not manage the job table's DataSource."
                + " Use a JDBC or JPA transaction manager for that pool, with transaction synchronization enabled.");
    }

    /** Whether the connection of this thread's transaction comes from a {@link FencingDataSource}. */
    boolean isWrapped() {
        try {
            return ConnectionFence.of(connection()).isPresent();
        } catch (SQLException e) {
            throw SpringFailures.translate(e);
        }
    }

    private <T extends @Nullable Object, X extends Exception> T attempt(
            Execution execution, CommitProgress progress, FencedTransaction.Work<T, X> work) throws SQLException, X {
        List<T> result = new ArrayList<>(1);
        try {
            commit(execution, progress, work, result);
        } catch (Exception failure) {
            // If the commit has succeeded, the exception comes from an after-commit callback, and is rethrown.
            if (progress.isCommitted() || !progress.fence().resolve(failure)) {
                throw failure;
            }
            LOGGER.warn(
                    failure,
                    "A transaction committed, but the answer was lost. Its after-commit callbacks did not run.");
        }
        return result.get(0);
    }

    private <T extends @Nullable Object, X extends Exception> void commit(
            Execution execution, CommitProgress progress, FencedTransaction.Work<T, X> work, List<T> result)
            throws SQLException, X {
        DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
        definition.setIsolationLevel(isolation.value());
        definition.setTimeout(timeoutSeconds);
        TransactionStatus status = manager.getTransaction(definition);
        // The scope fences the further transactions of the work and of Spring's callbacks. It opens only now, so that a
        // statement with which the application prepares its connections does not start a second fence in this one.
        ThreadScope scope = ThreadScope.job(JobAccess.newRunningJob(execution));
        try (scope) {
            runWork(status, progress, work, result);
            manager.commit(status);
        }
    }

    private <T extends @Nullable Object, X extends Exception> void runWork(
            TransactionStatus status, CommitProgress progress, FencedTransaction.Work<T, X> work, List<T> result)
            throws SQLException, X {
        try {
            Connection connection = connection();
            TransactionSynchronizationManager.registerSynchronization(progress);
            GuardSetting.releaseAtEnd(manager, connection, progress.fence()::release);
            PersistenceContexts.bypassCaches();
            boolean isWrapped = isWrapped();
            result.add(progress.fence().<T, X>run(connection, body -> {
                FencedTransaction transaction = JobAccess.transaction(body);
                TransactionSynchronizationManager.registerSynchronization(
                        new FencedScope(transaction, connection, isWrapped));
                T value = work.run(transaction);
                // Flush before the claim check locks the job's row. A flush may wait for other row locks, and holding
                // the job's row meanwhile would delay renewals and takeovers.
                status.flush();
                return value;
            }));
            TransactionSynchronizationManager.registerSynchronization(progress.lastBeforeCommit());
        } catch (Throwable failure) {
            rollBack(status, failure);
            throw failure;
        }
    }

    void rollBack(TransactionStatus status, Throwable failure) {
        // Clear the interrupt flag meanwhile: on an interrupted virtual thread, the rollback would close the socket.
        boolean wasInterrupted = Thread.interrupted();
        try {
            manager.rollback(status);
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * After a database error, checks the claim in an empty fenced transaction, and throws if it is lost. A stale worker
     * often hits an optimistic lock or a unique key before its claim check, and must not retry because of that.
     */
    private void throwIfSuperseded(Execution execution, RuntimeException failure) {
        try {
            JobThread.run(() -> attempt(execution, new CommitProgress(execution), transaction -> true));
        } catch (ExecutionCancelledException lost) {
            lost.addSuppressed(failure);
            throw lost;
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
        }
    }
}
