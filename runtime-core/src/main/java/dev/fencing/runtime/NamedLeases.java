package dev.fencing.runtime;

import dev.fencing.runtime.internal.job.JobSpec;
import dev.fencing.runtime.internal.store.Purge;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Leases for work that recurs, such as a scheduled method or a leader's duties. A name has one holder at a time and can
 * be acquired again after each run, always with a greater epoch.
 *
 * <pre>{@code
 * NamedLeases leases = NamedLeases.of(LeaseKeeper.of(Arbiter.of(dataSource, JobTable.of("fencing_lease"))));
 * leases.runIfFree("nightly-report", "worker-7", Duration.ofSeconds(30), execution -> report.write(execution));
 * }</pre>
 *
 * <p>The table is a job table of its own with a text id. A row is created on first use and holds the epoch, so only
 * {@link #purge} may delete it. Completing, failing or releasing the claim frees the name; {@code retryLater} frees it
 * after a delay. Thread-safe.
 *
 * <p>To elect a leader, run the leader's loop inside the task, and call {@code execution.throwIfCancelled()} between
 * steps. The other nodes call {@code runIfFree} periodically. A task cannot take its own name again, and waiting
 * callers get a name in no particular order. Keep leases out of a queue's table, because {@code claimDue} would mistake
 * a free lease for a job.
 *
 * <p>For a job on plain JDBC, declare the table and its writer:
 *
 * <pre>{@code
 * @FencedTable(value = "account", fence = Fence.TRANSACTION)
 * final class Accounts {
 *
 *     @FencedWrite("account")
 *     void credit(FencedTransaction tx, long id, long amount) throws SQLException {
 *         try (PreparedStatement update =
 *                 tx.connection().prepareStatement("UPDATE account SET balance = balance + ? WHERE id = ?")) {
 *             update.setLong(1, amount);
 *             update.setLong(2, id);
 *             update.executeUpdate();
 *         }
 *     }
 * }
 * }</pre>
 *
 * <p>Create these objects once per process, and close the keeper at shutdown:
 *
 * <pre>{@code
 * LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(dataSource, JobTable.of("fencing_lease")));
 * NamedLeases leases = NamedLeases.of(keeper);
 * }</pre>
 *
 * <p>Then call this from the timer of every node:
 *
 * <pre>{@code
 * boolean ran = leases.withMinInterval(Duration.ofHours(12))
 *         .runIfFree("daily-bonus", "worker-7", Duration.ofSeconds(30), execution ->
 *                 execution.runInTransaction(dataSource, tx -> {
 *                     accounts.credit(tx, 42, 100);
 *                     tx.completeOnCommit();
 *                 }));
 * }</pre>
 */
public final class NamedLeases {

    private final LeaseKeeper keeper;
    private final Arbiter arbiter;
    private final JobSpec spec;

    NamedLeases(LeaseKeeper keeper, JobSpec spec) {
        this.keeper = keeper;
        this.arbiter = keeper.arbiter();
        this.spec = spec;
    }

    /**
     * Returns the leases in the table of this keeper's arbiter. From now on, the keeper watches that table, also while
     * it runs no job. It revokes the expired leases of other keepers, and ends their database sessions. This method
     * waits up to two seconds for the first search. The caller closes the keeper.
     */
    public static NamedLeases of(LeaseKeeper keeper) {
        keeper.renewals().watchNames();
        return new NamedLeases(keeper, JobSpec.DEFAULTS);
    }

    /**
     * Returns a copy whose {@link #runIfFree} gives up a name when its task has run for this long; see
     * {@link LeaseKeeper#run(Claim, Duration, ExecutionHandler)}.
     *
     * @throws IllegalArgumentException if the duration is not positive
     */
    @CheckReturnValue
    public NamedLeases withMaxRunTime(Duration limit) {
        return new NamedLeases(keeper, spec.withMaxRunTime(LeaseKeeper.requireRunTime(limit)));
    }

    /**
     * Returns a copy whose {@link #runIfFree} keeps a name taken for this long after it was acquired, by the database's
     * clock, even if the task ends sooner. Only a run that succeeds counts: the name is free at once if the task
     * throws, fails or releases it, and when the lease expires if its worker dies.
     *
     * @throws IllegalArgumentException if the duration is negative
     */
    @CheckReturnValue
    public NamedLeases withMinInterval(Duration interval) {
        return new NamedLeases(keeper, spec.withMinInterval(interval));
    }

    /**
     * Acquires a name without waiting for a holder whose lease is valid. Pass the claim to {@link LeaseKeeper#run}, or
     * renew and release it through the arbiter.
     *
     * @param worker recorded for diagnosis only
     * @param lease how long the name stays taken without a renewal; at least a millisecond
     * @return the claim, or empty if the name is taken, even by the same worker
     */
    @CheckReturnValue
    public Optional<Claim> tryAcquire(String name, String worker, Duration lease) throws SQLException {
        return keeper.names()
                .acquire(
                        JobSpec.DEFAULTS.by(worker, lease).request(JobId.of(name), worker, OptionalLong.empty()), lease)
                .claim()
                .map(Claim::new);
    }

    /**
     * Acquires a name, runs the task on this thread while renewing the lease, and frees the name, also if the task
     * throws.
     *
     * @return whether the task ran; false if the name is taken
     * @throws Exception as {@link LeaseKeeper#run}
     */
    public boolean runIfFree(String name, String worker, Duration lease, Task task) throws Exception {
        return keeper.jobs().run(spec.by(worker, lease), name, task::run);
    }

    /**
     * Deletes the rows of the names that have been free for at least this long, so that a name for each message does
     * not fill the table. A name that is held, or within its minimum interval, stays. A name that is used again gets an
     * epoch above every one that it has had. Jobs can run meanwhile.
     *
     * <p>The name of a dead worker stays claimed until it is used again, or until {@code arbiter.rescue()} frees it.
     * Names that begin with {@code !fencing:}, such as {@code !fencing:purged}, are reserved for Fencing's own rows.
     *
     * @return the number of names deleted
     * @throws IllegalArgumentException if the duration is negative
     */
    @CanIgnoreReturnValue
    public long purge(Duration age) throws SQLException {
        return new Purge(arbiter.dataSource(), arbiter.dialect(), arbiter.schema())
                .run(JobSpec.requireNotNegative("age", age));
    }

    LeaseKeeper keeper() {
        return keeper;
    }

    JobSpec spec() {
        return spec;
    }

    /** The work to do under a named lease. */
    @FunctionalInterface
    public interface Task {

        /** Does the work. The thread is interrupted if the lease is lost. */
        void run(Execution execution) throws Exception;
    }
}
