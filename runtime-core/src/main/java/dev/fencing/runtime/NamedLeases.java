package dev.fencing.runtime;

import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.JobStatements;
import java.sql.Connection;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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

    private static final String VALUE_TOO_LONG = "22001";

    private final LeaseKeeper keeper;
    private final Arbiter arbiter;
    private final Optional<Duration> maxRunTime;
    private final Duration minInterval;

    private NamedLeases(LeaseKeeper keeper, Optional<Duration> maxRunTime, Duration minInterval) {
        this.minInterval = minInterval;
        this.maxRunTime = maxRunTime;
        this.keeper = keeper;
        this.arbiter = keeper.arbiter();
    }

    /** Returns the leases in the table of this keeper's arbiter. The caller closes the keeper. */
    public static NamedLeases of(LeaseKeeper keeper) {
        return new NamedLeases(keeper, Optional.empty(), Duration.ZERO);
    }

    /**
     * Returns a copy whose {@link #runIfFree} gives up a name when its task has run for this long; see
     * {@link LeaseKeeper#run(Claim, Duration, ExecutionHandler)}.
     *
     * @throws IllegalArgumentException if the duration is not positive
     */
    @CheckReturnValue
    public NamedLeases withMaxRunTime(Duration limit) {
        return new NamedLeases(keeper, Optional.of(LeaseKeeper.requireRunTime(limit)), minInterval);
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
        if (interval.isNegative()) {
            throw new IllegalArgumentException("The minimum interval must not be negative: " + interval);
        }
        return new NamedLeases(keeper, maxRunTime, interval);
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
        return acquire(name, worker, lease, Duration.ZERO);
    }

    /**
     * Acquires a name, runs the task on this thread while renewing the lease, and frees the name, also if the task
     * throws.
     *
     * @return whether the task ran; false if the name is taken
     * @throws Exception as {@link LeaseKeeper#run}
     */
    public boolean runIfFree(String name, String worker, Duration lease, Task task) throws Exception {
        Optional<Claim> claim = acquire(name, worker, lease, minInterval);
        if (claim.isEmpty()) {
            return false;
        }
        FencingToken token = claim.get().token();
        try {
            return keeper.runWithin(claim.get(), maxRunTime, execution -> {
                task.run(execution);
                return true;
            });
        } catch (Exception | Error failure) {
            try {
                // The result is ignored: a refusal means that the name is already free or has a new holder.
                Acknowledgement unused = arbiter.release(token);
            } catch (SQLException | RuntimeException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        }
    }

    /**
     * Returns whether the last run under this name has succeeded, and no other has begun. If {@link #runIfFree} has
     * just returned false, true means that the work is done and its minimum interval has not passed, and false that
     * another run may be in progress and may still fail.
     */
    @CheckReturnValue
    public boolean isDone(String name) throws SQLException {
        return arbiter.status(JobId.of(name)).filter(arbiter.schema()::isDone).isPresent();
    }

    /** A name that is free takes one statement. Otherwise its row may be missing, locked, or due for a takeover. */
    private Optional<Claim> acquire(String name, String worker, Duration lease, Duration interval) throws SQLException {
        JobId id = JobId.of(name);
        ClaimRequest request = ClaimRequest.ofJob(id, worker, ClaimRequest.micros(lease), Optional.of(interval));
        Optional<Claim> claim = arbiter.claimer().claimAtOnce(request, lease).map(Claim::new);
        if (claim.isPresent()) {
            return claim;
        }
        OwnWork.inOwnStatement(arbiter.dataSource(), connection -> prepare(connection, id));
        return arbiter.claimer().claimOne(request, lease).map(Claim::new);
    }

    /** Creates the name's row if it is missing, or makes it pending again if its last run has ended and it is due. */
    private JobId prepare(Connection connection, JobId id) throws SQLException {
        JobStatements statements = arbiter.statements();
        Optional<String> status = statements.status(connection, id);
        if (status.isEmpty()) {
            create(connection, id);
        } else if (arbiter.schema().isEnded(status.get())) {
            statements.reopen(connection, id);
        }
        return id;
    }

    private void create(Connection connection, JobId id) throws SQLException {
        try {
            arbiter.statements().enqueueIfAbsent(connection, id);
        } catch (SQLException e) {
            throw VALUE_TOO_LONG.equals(e.getSQLState()) ? tooLong(id, e) : e;
        }
        // A database may cut the name instead of refusing it. Every call would then find the name taken.
        if (arbiter.statements().status(connection, id).isEmpty()) {
            throw tooLong(id, null);
        }
    }

    private SQLException tooLong(JobId id, @Nullable SQLException cause) {
        return new SQLDataException(
                "The name " + id.printable() + " has " + id.toString().length() + " characters and does not fit into "
                        + arbiter.schema() + "." + arbiter.schema().idColumn() + ". Shorten the name, or widen the column.",
                VALUE_TOO_LONG,
                cause);
    }

    /** The work to do under a named lease. */
    @FunctionalInterface
    public interface Task {

        /** Does the work. The thread is interrupted if the lease is lost. */
        void run(Execution execution) throws Exception;
    }
}
