package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * Leases for work that recurs, such as a scheduled method or a leader's duties. A name has one holder at a time and can
 * be acquired again after each run, always with a greater epoch.
 *
 * <pre>{@code
 * NamedLeases leases = NamedLeases.of(LeaseKeeper.of(Arbiter.of(dataSource, JobTable.of("fencing_lease"))));
 * leases.runIfFree("nightly-report", "worker-7", Duration.ofSeconds(30), execution -> report.write(execution));
 * }</pre>
 *
 * <p>The table is a job table of its own with a text id. A row is created on first use and must not be deleted, because
 * it holds the epoch. Completing, failing or releasing the claim frees the name; {@code retryLater} frees it after a
 * delay. Thread-safe.
 */
public final class NamedLeases {

    private final LeaseKeeper keeper;
    private final Arbiter arbiter;
    private final Optional<Duration> maxRunTime;

    private NamedLeases(LeaseKeeper keeper, Optional<Duration> maxRunTime) {
        this.maxRunTime = maxRunTime;
        this.keeper = keeper;
        this.arbiter = keeper.arbiter();
    }

    /** Returns the leases in the table of this keeper's arbiter. The caller closes the keeper. */
    public static NamedLeases of(LeaseKeeper keeper) {
        return new NamedLeases(keeper, Optional.empty());
    }

    /**
     * Returns a copy whose {@link #runIfFree} gives up a name when its task has run for this long; see
     * {@link LeaseKeeper#run(Claim, Duration, ExecutionHandler)}.
     *
     * @throws IllegalArgumentException if the duration is not positive
     */
    @CheckReturnValue
    public NamedLeases withMaxRunTime(Duration limit) {
        return new NamedLeases(keeper, Optional.of(LeaseKeeper.requireRunTime(limit)));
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
        JobId id = JobId.of(name);
        ClaimRequest request = ClaimRequest.ofJob(id, worker, Arbiter.micros(lease), true);
        Jdbc.inOwnStatement(arbiter.dataSource(), connection -> prepare(connection, id));
        return arbiter.claimOne(request, lease);
    }

    /**
     * Acquires a name, runs the task on this thread while renewing the lease, and frees the name, also if the task
     * throws.
     *
     * @return whether the task ran; false if the name is taken
     * @throws Exception as {@link LeaseKeeper#run}
     */
    public boolean runIfFree(String name, String worker, Duration lease, Task task) throws Exception {
        Optional<Claim> claim = tryAcquire(name, worker, lease);
        if (claim.isEmpty()) {
            return false;
        }
        try {
            return keeper.runWithin(claim.get(), maxRunTime, execution -> {
                task.run(execution);
                return true;
            });
        } catch (Exception | Error failure) {
            try {
                // A refusal means that the name is already free or has a new holder.
                Acknowledgement unused = arbiter.release(claim.get().token());
            } catch (SQLException | RuntimeException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        }
    }

    /** Makes the row claimable if nobody holds it. */
    private JobId prepare(Connection connection, JobId id) throws SQLException {
        JobStatements statements = arbiter.statements();
        Optional<String> status = statements.status(connection, id);
        if (status.isEmpty()) {
            statements.enqueueIfAbsent(connection, id);
        } else if (arbiter.jobs().isEnded(status.get())) {
            statements.reopen(connection, id);
        }
        return id;
    }

    /** The work to do under a named lease. */
    @FunctionalInterface
    public interface Task {

        /** Does the work. The thread is interrupted if the lease is lost. */
        void run(Execution execution) throws Exception;
    }
}
