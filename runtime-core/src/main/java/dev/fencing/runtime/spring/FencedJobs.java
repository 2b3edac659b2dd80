package dev.fencing.runtime.spring;

import dev.fencing.runtime.Execution;
import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.FencedTransaction;
import dev.fencing.runtime.FencingDataSource;
import dev.fencing.runtime.JobAccess;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.NamedLeases;
import dev.fencing.runtime.internal.job.CurrentRun;
import dev.fencing.runtime.internal.job.JobRunner;
import dev.fencing.runtime.internal.job.JobSpec;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Function;
import org.springframework.transaction.annotation.Isolation;

/**
 * Runs work under a named lease, whichever scheduler calls it. {@code @FencedJob} does the same for a whole method.
 * Thread-safe.
 *
 * <pre>{@code
 * boolean ran = jobs.runIfFree("repricing", tx -> prices.reprice(tx));
 * }</pre>
 *
 * <p>Use this bean for settings that are known only at run time:
 *
 * <pre>{@code
 * boolean ran = jobs.withMinInterval(Duration.ofHours(12))
 *         .runIfFree("daily-bonus", tx -> accounts.credit(tx, 42, 100));
 * }</pre>
 */
public final class FencedJobs {

    /** A test may have mocked it, so it is not asked before a job needs it. */
    private final NamedLeases leases;

    private final Function<JobSpec, JobSpec> options;
    private final FencedTransactions transactions;

    private FencedJobs(NamedLeases leases, Function<JobSpec, JobSpec> options, FencedTransactions transactions) {
        this.leases = leases;
        this.options = options;
        this.transactions = transactions;
    }

    /**
     * Returns a runner for these leases.
     *
     * @param worker recorded for diagnosis only
     * @param lease how long a name stays taken without a renewal
     */
    public static FencedJobs of(NamedLeases leases, FencedTransactions transactions, String worker, Duration lease) {
        return new FencedJobs(leases, spec -> spec.by(worker, lease), transactions);
    }

    /**
     * Returns a copy whose {@link #runIfFree} uses this isolation level instead of the pool's. The task of
     * {@link #executeFencedIfFree} chooses its own.
     */
    public FencedJobs withIsolation(Isolation isolation) {
        return new FencedJobs(leases, options, transactions.withIsolation(isolation));
    }

    /**
     * Returns a copy that keeps a name taken for this long after the start of a successful run; see
     * {@link NamedLeases#withMinInterval}.
     */
    public FencedJobs withMinInterval(Duration interval) {
        return new FencedJobs(leases.withMinInterval(interval), options, transactions);
    }

    /** Tells the listeners that a job exists, and returns a copy whose runs they receive under that job's name. */
    FencedJobs declare(String job) {
        runner().announce(job);
        return new FencedJobs(leases, options.andThen(spec -> spec.declaredAs(job, spec.owner())), transactions);
    }

    JobRunner<Execution> runner() {
        return JobAccess.runner(leases);
    }

    JobSpec spec() {
        return options.apply(JobAccess.spec(leases));
    }

    boolean isRunningHere(String name) {
        return runner().isRunningHere(JobId.of(name));
    }

    FencedJobs withTimeout(int seconds) {
        return new FencedJobs(leases, options, transactions.withTimeout(seconds));
    }

    /**
     * Acquires a name, runs the action in one fenced transaction, and frees the name.
     *
     * @return whether the action ran; false if the name is taken
     * @throws ExecutionCancelledException if the lease was lost; the transaction is rolled back
     * @see FencedTransactions#inTransaction
     */
    public <X extends Exception> boolean runIfFree(String name, FencedTransaction.Action<X> action) throws X {
        return this.<X>underLease(name, inOneTransaction(action));
    }

    /**
     * Acquires a name, runs the task, and frees the name. The task keeps its own transactions, and each commit on this
     * thread checks the lease, also that of a statement in auto-commit mode. This is what
     * {@code @FencedJob(transactions = EACH)} does.
     *
     * @return whether the task ran; false if the name is taken
     * @throws ExecutionCancelledException if the lease was lost, even if the task caught that; its earlier commits stay
     * @throws IllegalStateException if a transaction is open, or the pool is not a {@link FencingDataSource}
     */
    public <X extends Exception> boolean executeFencedIfFree(String name, Task<X> task) throws X {
        return this.<X>underLease(name, fencingEach(name, task));
    }

    /** Returns the body of a job with one transaction. It throws now if that could not begin, before any claim. */
    <X extends Exception> Task<X> inOneTransaction(FencedTransaction.Action<X> action) {
        FencedTransactions.requireNoTransaction();
        return execution -> transactions.<X>runInTransaction(execution, transaction -> {
            // Free the name in the same commit as the work. If that took a second transaction, a takeover in between
            // would make committed work look fenced out.
            transaction.completeOnCommit();
            action.run(transaction);
            CurrentRun.get().throwIfStopped();
        });
    }

    /** As {@link #inOneTransaction}, for a job that keeps its own transactions. */
    <X extends Exception> Task<X> fencingEach(String name, Task<X> task) {
        if (!transactions.isWrapped()) {
            throw new IllegalStateException(
                    "The commits of the job " + JobId.of(name).printable() + " cannot be fenced, because its pool is"
                            + " not wrapped. " + SpringFailures.WRAP_THE_POOL);
        }
        FencedTransactions.requireNoTransaction();
        return execution -> transactions.<X>fenceEach(execution, () -> task.run(execution));
    }

    FencedTransactions transactions() {
        return transactions;
    }

    boolean isDone(String name) {
        try {
            return runner().isDone(JobId.of(name));
        } catch (SQLException e) {
            throw SpringFailures.translate(JobId.of(name), e);
        }
    }

    private <X extends Exception> boolean underLease(String name, Task<X> task) throws X {
        transactions.requireDatabase();
        try {
            return runner().run(spec(), name, task::run);
        } catch (SQLException e) {
            throw SpringFailures.translate(JobId.of(name), e);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            @SuppressWarnings("unchecked") // Only the task throws other checked exceptions.
            X declared = (X) e;
            throw declared;
        }
    }

    /**
     * The work to do under a lease.
     *
     * @param <X> a checked exception that it throws besides {@link SQLException}
     */
    @FunctionalInterface
    public interface Task<X extends Exception> {

        /** Does the work. The thread is interrupted if the lease is lost. */
        void run(Execution execution) throws SQLException, X;
    }
}
