package dev.fencing.runtime.spring;

import dev.fencing.runtime.CurrentJob;
import dev.fencing.runtime.Execution;
import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.FencedTransaction;
import dev.fencing.runtime.FencingDataSource;
import dev.fencing.runtime.NonJobWrite;
import dev.fencing.runtime.internal.fence.ThreadScope;
import dev.fencing.runtime.internal.jdbc.NoDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.HeuristicCompletionException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs Spring transactions that commit only while a claim is current. Everything that joins the transaction is fenced:
 * {@code JdbcTemplate}, repositories, dirty checking and cascades. Thread-safe.
 */
public final class FencedTransactions {

    private final PlatformTransactionManager manager;
    private final DataSource dataSource;
    private final SpringTransaction transaction;
    private final boolean isWrapped;
    private final NonJobScope nonJobScope;

    private FencedTransactions(
            PlatformTransactionManager manager,
            DataSource dataSource,
            SpringTransaction transaction,
            boolean isWrapped,
            @Nullable NonJobScope registered) {
        this.manager = manager;
        this.dataSource = dataSource;
        this.transaction = transaction;
        this.isWrapped = isWrapped;
        this.nonJobScope = registered != null ? registered : new NonJobScope(this);
    }

    /**
     * Returns the fenced transactions of a JDBC or JPA transaction manager, after testing it with an empty transaction.
     *
     * @param dataSource the manager's pool, which must lead to the job table
     * @throws IllegalStateException if the manager does not manage that pool, or is a JTA transaction manager
     */
    public static FencedTransactions of(PlatformTransactionManager manager, DataSource dataSource) {
        refuseJta(manager);
        SpringTransaction transaction = new SpringTransaction(manager, dataSource);
        if (dataSource instanceof NoDatabase) {
            return new FencedTransactions(manager, dataSource, transaction, true, null);
        }
        boolean isWrapped;
        try {
            isWrapped =
                    Boolean.TRUE.equals(new TransactionTemplate(manager).execute(status -> transaction.isWrapped()));
        } catch (RuntimeException e) {
            if (!isWrappedRouter(dataSource)) {
                throw e;
            }
            isWrapped = true;
        }
        FencedTransactions transactions = new FencedTransactions(manager, dataSource, transaction, isWrapped, null);
        if (!isWrapped && manager instanceof ConfigurableTransactionManager configurable) {
            configurable.addListener(transactions.nonJobScope);
        }
        return transactions;
    }

    /** Returns a copy whose transactions run at this isolation level instead of the pool's. */
    public FencedTransactions withIsolation(Isolation isolation) {
        return new FencedTransactions(
                manager,
                dataSource,
                transaction.withIsolation(Objects.requireNonNull(isolation)),
                isWrapped,
                nonJobScope);
    }

    FencedTransactions withTimeout(int seconds) {
        return new FencedTransactions(manager, dataSource, transaction.withTimeout(seconds), isWrapped, nonJobScope);
    }

    /**
     * Returns the fenced transaction that this thread is in. A {@code @FencedJob} method needs it only for its token,
     * or for a {@link LockedLoad}.
     *
     * @throws IllegalStateException if there is none, as in a job with {@code transactions = EACH}
     */
    public FencedTransaction current() {
        return FencedScope.current()
                .orElseThrow(() -> new IllegalStateException("This thread is not in a fenced transaction. "
                        + (CurrentJob.execution().isPresent()
                                ? "Its job does not run in one, as with transactions = EACH. Take the token from"
                                        + " CurrentJob.execution(), or begin one with inTransaction."
                                : "Call the @FencedJob method from another bean, outside any transaction.")))
                .transaction();
    }

    /**
     * Begins a transaction, runs the work, flushes, checks the claim and commits. Any exception rolls back. With JPA,
     * the work gets a new persistence context that bypasses the second-level and query caches.
     *
     * @throws ExecutionCancelledException if the claim was lost
     * @throws IllegalStateException if a transaction is already open, or the work tries to suspend this one although
     *     the pool is not a {@link FencingDataSource}
     * @throws DataAccessException in place of an {@link SQLException}
     * @throws HeuristicCompletionException if the answer to the commit was lost, and it may have taken effect
     */
    public <T extends @Nullable Object, X extends Exception> T inTransaction(
            Execution execution, FencedTransaction.Work<T, X> work) throws X {
        requireNoTransaction();
        execution.throwIfCancelled();
        return transaction.run(execution, work);
    }

    /** As {@link #inTransaction}, for work without a result. */
    public <X extends Exception> void runInTransaction(Execution execution, FencedTransaction.Action<X> action)
            throws X {
        this.<Boolean, X>inTransaction(execution, tx -> {
            action.run(tx);
            return true;
        });
    }

    /**
     * Declares the rest of the current transaction a {@link NonJobWrite}, so that guards accept its writes. Only a
     * {@code @NonJobWriter} that {@link NonJobWriterPostProcessor} does not proxy needs to call it. It does nothing
     * where a job fences the transaction.
     *
     * <p>{@code @NonJobWriter} works through a Spring proxy, so the guards still refuse writes in these places:
     *
     * <ul>
     *   <li>a {@code @PostConstruct} method, or an object that is not a bean;
     *   <li>a class that is final or has final methods;
     *   <li>a callback that runs on another thread, or after the method has returned;
     *   <li>an annotated method that is called on {@code this} by a method without the annotation.
     * </ul>
     *
     * <p>In those places, begin a transaction and call this method before the first write.
     *
     * <p>The runtime logs no warning for such a write on a background thread, nor for one through {@code NonJobWrite}.
     *
     * @throws IllegalStateException if no transaction is open, or this thread is running job code that is not fenced
     */
    public void declareNonJobWrite() {
        if (CurrentJob.execution().isPresent()
                && (isWrapped || FencedScope.current().isPresent())) {
            return;
        }
        if (ThreadScope.isInJob()) {
            throw new IllegalStateException("A job called a non-job writer where its commits are not fenced."
                    + " Run the job with @FencedJob or FencedJobs.executeFencedIfFree.");
        }
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException(
                    "No transaction is open. Make the method @Transactional, and call it from another bean.");
        }
        if (dataSource instanceof NoDatabase) {
            // A test on an unsupported database has no guards to pass.
            return;
        }
        Connection connection = transaction.connection();
        try {
            GuardSetting.clearAtEnd(manager, connection, NonJobWrite.inTransaction(connection)::close);
        } catch (SQLException e) {
            throw SpringFailures.translate(e);
        }
    }

    /**
     * Runs the task in a test's open transaction, then completes the job. If the task fails or the claim is lost, that
     * transaction is marked for rollback.
     */
    <X extends Exception> void joinTestTransaction(Execution execution, FencingDataSource.Task<X> task)
            throws SQLException, X {
        TransactionStatus status = manager.getTransaction(TransactionDefinition.withDefaults());
        try {
            task.run();
            status.flush();
            execution.complete();
        } catch (Throwable failure) {
            transaction.rollBack(status, failure);
            throw failure;
        }
        manager.commit(status);
    }

    boolean hasDatabase() {
        return !(dataSource instanceof NoDatabase);
    }

    /** Throws if the application has started without the runtime's database or transaction manager. */
    void requireDatabase() {
        if (dataSource instanceof NoDatabase absent) {
            throw absent.refusal();
        }
    }

    /** Whether the pool's connections come from a {@link FencingDataSource}. */
    boolean isWrapped() {
        return isWrapped;
    }

    /** Runs the task with each of its commits fenced, and begins no transaction. */
    <X extends Exception> void fenceEach(Execution execution, FencingDataSource.Task<X> task) throws X {
        JobThread.<Boolean, X>run(() -> {
            FencingDataSource.of(dataSource).<X>runFenced(execution, task);
            return true;
        });
    }

    /** Runs the work while the thread's transaction, if it has one, is suspended. */
    <T, X extends Exception> T outsideTransaction(JobThread.Body<T, X> work) throws SQLException, X {
        TransactionStatus suspension = manager.getTransaction(
                new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_NOT_SUPPORTED));
        try {
            return work.run();
        } finally {
            manager.commit(suspension);
        }
    }

    NonJobScope nonJobScope() {
        return nonJobScope;
    }

    boolean isWritableOutsideJob() {
        return !ThreadScope.isInJob()
                && TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.isActualTransactionActive()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                && TransactionSynchronizationManager.hasResource(dataSource);
    }

    /** Compares names, because the class cannot be loaded without JTA. */
    private static void refuseJta(PlatformTransactionManager manager) {
        for (Class<?> type = manager.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals("org.springframework.transaction.jta.JtaTransactionManager")) {
                throw new IllegalStateException(
                        "Jobs cannot use a JTA transaction manager, because Fencing does not see"
                                + " its commits. Give them a JDBC or JPA transaction manager, on a pool that JTA does not manage.");
            }
        }
    }

    /** A pool that routes by tenant and has no default gives the starting thread no connection to test. */
    private static boolean isWrappedRouter(DataSource pool) {
        try {
            return pool.isWrapperFor(AbstractRoutingDataSource.class)
                    && pool.unwrap(AbstractRoutingDataSource.class).getResolvedDefaultDataSource() == null
                    && pool.isWrapperFor(FencingDataSource.class);
        } catch (SQLException | RuntimeException e) {
            return false;
        }
    }

    static void requireNoTransaction() {
        if (FencedScope.current().isPresent()) {
            throw new IllegalStateException(
                    "A fenced transaction cannot start inside another transaction, and this thread is"
                            + " already in that of a job. Call a method without @FencedJob instead, or start the job afterwards.");
        }
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            String owner = TransactionSynchronizationManager.getCurrentTransactionName();
            throw new IllegalStateException("A fenced transaction cannot start inside another transaction."
                    + (owner == null ? "" : " " + owner + " has begun one.")
                    + " @Transactional on a class applies to all its methods. Replace runIfFree with @FencedJob on the"
                    + " method, which works in such a class. If a caller of the job begins the transaction, annotate"
                    + " the caller with @Transactional(propagation = Propagation.NOT_SUPPORTED).");
        }
    }
}
