package dev.fencing.runtime.spring;

import dev.fencing.runtime.Execution;
import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.FencedTransaction;
import dev.fencing.runtime.NonJobWrite;
import dev.fencing.runtime.PresentedEpoch;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs Spring transactions that commit only while a claim is current. Everything that joins the transaction is fenced:
 * {@code JdbcTemplate}, repositories, dirty checking and cascades. Thread-safe.
 */
public final class FencedTransactions {

    /** Not a transaction resource, because it must also cover the listeners that run after the commit. */
    private static final ThreadLocal<Execution> JOB = new ThreadLocal<>();

    private final PlatformTransactionManager manager;
    private final DataSource dataSource;
    private final NonJobScope nonJobScope = new NonJobScope(this);

    private FencedTransactions(PlatformTransactionManager manager, DataSource dataSource) {
        this.manager = manager;
        this.dataSource = dataSource;
    }

    /**
     * Returns the fenced transactions of a JDBC or JPA transaction manager, after testing it with an empty transaction.
     *
     * @param dataSource the manager's pool, which must lead to the job table
     * @throws IllegalStateException if the manager does not manage that pool
     */
    public static FencedTransactions of(PlatformTransactionManager manager, DataSource dataSource) {
        FencedTransactions transactions = new FencedTransactions(manager, dataSource);
        new TransactionTemplate(manager).executeWithoutResult(status -> transactions.connection());
        if (manager instanceof ConfigurableTransactionManager configurable) {
            configurable.addListener(transactions.nonJobScope);
        }
        return transactions;
    }

    /**
     * Begins a transaction, runs the work, flushes, checks the claim and commits. Any exception rolls back.
     *
     * @throws ExecutionCancelledException if the claim was lost
     * @throws IllegalStateException if a transaction is already open, or the work tries to suspend this one
     * @throws DataAccessException in place of an {@link SQLException}
     */
    public <T extends @Nullable Object, X extends Exception> T inTransaction(
            Execution execution, FencedTransaction.Work<T, X> work) throws X {
        requireNoTransaction();
        execution.throwIfCancelled();
        try {
            return asJob(execution, () -> run(execution, work));
        } catch (DataAccessException failure) {
            throwIfSuperseded(execution, failure);
            throw failure;
        }
    }

    /** As {@link #inTransaction}, for work without a result. */
    public <X extends Exception> void runInTransaction(Execution execution, FencedTransaction.Action<X> action)
            throws X {
        this.<Boolean, X>inTransaction(execution, transaction -> {
            action.run(transaction);
            return true;
        });
    }

    /**
     * Declares the rest of the current transaction a {@link NonJobWrite}, so that guards accept its writes. Only a
     * {@code @NonJobWriter} that {@link NonJobWriterPostProcessor} does not proxy needs to call it.
     *
     * @throws IllegalStateException if no transaction is open, or this thread is running a job
     */
    public void declareNonJobWrite() {
        if (JOB.get() != null) {
            throw new IllegalStateException("A job called a non-job writer. Call a @FencedWrite method instead.");
        }
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException(
                    "No transaction is open. Make the method @Transactional, and call it from another bean.");
        }
        Connection connection = connection();
        try {
            GuardSetting.clearAtEnd(manager, connection, NonJobWrite.inTransaction(connection)::close);
        } catch (SQLException e) {
            throw translate(e);
        }
    }

    private <T extends @Nullable Object, X extends Exception> T run(
            Execution execution, FencedTransaction.Work<T, X> work) throws SQLException, X {
        TransactionStatus status = manager.getTransaction(TransactionDefinition.withDefaults());
        T result;
        try {
            Connection connection = connection();
            GuardSetting.clearAtEnd(
                    manager, connection, PresentedEpoch.inTransaction(connection, execution.token())::close);
            result = execution.<T, X>joinTransaction(connection, transaction -> {
                TransactionSynchronizationManager.registerSynchronization(new FencedScope(transaction));
                T value = work.run(transaction);
                // A flush may wait for row locks. After the claim check, that would hold up renewals and takeovers.
                status.flush();
                return value;
            });
        } catch (Throwable failure) {
            rollBack(status, failure);
            throw failure;
        }
        manager.commit(status);
        return result;
    }

    NonJobScope nonJobScope() {
        return nonJobScope;
    }

    boolean isWritableOutsideJob() {
        return JOB.get() == null
                && TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.isActualTransactionActive()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                && TransactionSynchronizationManager.hasResource(dataSource);
    }

    private void rollBack(TransactionStatus status, Throwable failure) {
        // On an interrupted virtual thread, the rollback would close the socket.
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

    /** A stale worker often fails on a version or a unique key first, and must not take that for a reason to retry. */
    private void throwIfSuperseded(Execution execution, DataAccessException failure) {
        try {
            run(execution, transaction -> true);
        } catch (ExecutionCancelledException lost) {
            lost.addSuppressed(failure);
            throw lost;
        } catch (SQLException | RuntimeException e) {
            failure.addSuppressed(e);
        }
    }

    private Connection connection() {
        if (TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder holder) {
            return holder.getConnection();
        }
        throw new IllegalStateException("The transaction manager does not manage the job table's DataSource."
                + " Use a JDBC or JPA transaction manager for that pool, with transaction synchronization enabled.");
    }

    static void requireNoTransaction() {
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException("A fenced transaction cannot start inside another transaction."
                    + " Remove @Transactional from the job method and its callers.");
        }
    }

    static <T extends @Nullable Object, X extends Exception> T asJob(Execution execution, Body<T, X> body) throws X {
        Execution outer = JOB.get();
        JOB.set(execution);
        try {
            return body.run();
        } catch (SQLException e) {
            throw translate(e);
        } finally {
            JOB.set(outer);
        }
    }

    static DataAccessException translate(SQLException failure) {
        DataAccessException known = new SQLExceptionSubclassTranslator().translate("Fencing", null, failure);
        return known != null ? known : new UncategorizedSQLException("Fencing", null, failure);
    }

    interface Body<T extends @Nullable Object, X extends Exception> {
        T run() throws SQLException, X;
    }
}
