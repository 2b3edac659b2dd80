package dev.fencing.runtime;

import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.claim.Lease;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.standby.Origin;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.Purge;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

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
 */
public final class NamedLeases {

    /**
     * What a call does if its name is held. With a limit of zero, it only returns.
     *
     * @param origin empty if a call that stands by is repeated by running its task on a new thread
     */
    private record IfHeld(Duration limit, boolean standsBy, Optional<Origin> origin) {

        IfHeld(Duration limit, boolean standsBy) {
            this(limit, standsBy && !limit.isZero(), Optional.empty());
        }
    }

    private final LeaseKeeper keeper;
    private final Arbiter arbiter;
    private final Optional<Duration> maxRunTime;
    private final Duration minInterval;
    private final IfHeld ifHeld;
    private final Optional<String> declaredJob;

    private NamedLeases(
            LeaseKeeper keeper,
            Optional<Duration> maxRunTime,
            Duration minInterval,
            IfHeld ifHeld,
            Optional<String> declaredJob) {
        this.keeper = keeper;
        this.arbiter = keeper.arbiter();
        this.maxRunTime = maxRunTime;
        this.minInterval = minInterval;
        this.ifHeld = ifHeld;
        this.declaredJob = declaredJob;
    }

    /**
     * Returns the leases in the table of this keeper's arbiter. From now on, the keeper watches that table and ends the
     * database sessions of expired claims, also while it runs no job. The caller closes the keeper.
     */
    public static NamedLeases of(LeaseKeeper keeper) {
        keeper.renewals().watchNames();
        return new NamedLeases(
                keeper, Optional.empty(), Duration.ZERO, new IfHeld(Duration.ZERO, false), Optional.empty());
    }

    /**
     * Returns a copy whose {@link #runIfFree} gives up a name when its task has run for this long; see
     * {@link LeaseKeeper#run(Claim, Duration, ExecutionHandler)}.
     *
     * @throws IllegalArgumentException if the duration is not positive
     */
    @CheckReturnValue
    public NamedLeases withMaxRunTime(Duration limit) {
        return new NamedLeases(
                keeper, Optional.of(LeaseKeeper.requireRunTime(limit)), minInterval, ifHeld, declaredJob);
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
        return new NamedLeases(keeper, maxRunTime, notNegative("minimum interval", interval), ifHeld, declaredJob);
    }

    /**
     * Returns a copy whose {@link #runIfFree} waits for a name that is held. It runs its task when the name becomes
     * free or the holder's lease expires. It returns false after this time, and as soon as the holder's success has
     * started a minimum interval. This suits messages, which a broker redelivers only a few times. It replaces
     * {@link #withStandby}.
     *
     * @throws IllegalArgumentException if the duration is negative
     */
    @CheckReturnValue
    public NamedLeases withWait(Duration limit) {
        return new NamedLeases(
                keeper, maxRunTime, minInterval, new IfHeld(notNegative("maximum wait", limit), false), declaredJob);
    }

    /**
     * Returns a copy whose {@link #runIfFree} stands by if the name is held. The call still returns false at once, and
     * the keeper watches the name for at most this time. If the holder succeeds, nothing happens. If it dies, pauses
     * past its lease or fails, one of the instances that stand by runs the task of its latest call on another thread,
     * and logs any exception. A run gets five attempts in all, with growing pauses. A call that cannot reach the
     * database throws, and stands by as well. This suits scheduled jobs that must not wait for their next firing. It
     * replaces {@link #withWait}.
     *
     * @throws IllegalArgumentException if the duration is negative
     */
    @CheckReturnValue
    public NamedLeases withStandby(Duration limit) {
        return new NamedLeases(
                keeper, maxRunTime, minInterval, new IfHeld(notNegative("maximum wait", limit), true), declaredJob);
    }

    /**
     * Tells the listeners that a job exists, and returns a copy whose runs they receive under that job's name. Declare
     * a job that uses many lease names, such as one for each message, so that its metrics are not split by name.
     */
    @CheckReturnValue
    public NamedLeases declare(String job) {
        arbiter.listener().declared(job);
        return new NamedLeases(keeper, maxRunTime, minInterval, ifHeld, Optional.of(job));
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
                .acquire(request(name, worker, lease, Duration.ZERO, false), lease)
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
        String job = declaredJob.orElse(name);
        Optional<Lease> claim;
        try {
            claim = acquire(name, worker, lease, task);
        } catch (SQLException | RuntimeException e) {
            arbiter.listener().ran(new JobRun(job, JobRun.Outcome.FAILED, Duration.ZERO));
            throw e;
        }
        if (claim.isEmpty()) {
            // A repeated call was counted when it was first made, if it was made here at all.
            if (!(ifHeld.origin().orElse(null) instanceof Origin.Resumed)) {
                arbiter.listener().ran(new JobRun(job, JobRun.Outcome.SKIPPED, Duration.ZERO));
                keeper.skips().skipped(job, JobId.of(name));
            }
            return false;
        }
        run(claim.get(), task);
        return true;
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

    /** Returns whether this instance's keeper is running a task under this name. */
    @CheckReturnValue
    public boolean isRunningHere(String name) {
        return keeper.renewals().isRunning(JobId.of(name));
    }

    /**
     * Deletes the rows of the names that have been free for at least this long, so that a name for each message does
     * not fill the table. A name that is held, or within its minimum interval, stays. A name that is used again gets an
     * epoch above every one that it has had. Jobs can run meanwhile.
     *
     * <p>Call it only when all workers run version 0.3.0 or later. Earlier ones would start such a name at epoch 1.
     *
     * @return the number of names deleted
     * @throws IllegalArgumentException if the duration is negative
     */
    @CanIgnoreReturnValue
    public long purge(Duration age) throws SQLException {
        return new Purge(arbiter.dataSource(), arbiter.dialect(), arbiter.schema()).run(notNegative("age", age));
    }

    NamedLeases from(Origin origin) {
        return new NamedLeases(
                keeper,
                maxRunTime,
                minInterval,
                new IfHeld(ifHeld.limit(), ifHeld.standsBy(), Optional.of(origin)),
                declaredJob);
    }

    void watch(String name, Duration lease, Origin.Schedule schedule) {
        if (ifHeld.standsBy()) {
            keeper.standbys().watch(JobId.of(name), schedule, lease, ifHeld.limit());
        }
    }

    void watch(Predicate<String> family, Duration lease, Origin.Schedule schedule) {
        if (ifHeld.standsBy()) {
            keeper.standbys().watch(family, schedule, lease, ifHeld.limit());
        }
    }

    void stopStandingBy() {
        keeper.standbys().stop();
    }

    private Optional<Lease> acquire(String name, String worker, Duration lease, Task task) throws SQLException {
        ClaimRequest request = request(name, worker, lease, minInterval, ifHeld.standsBy());
        if (ifHeld.standsBy()) {
            Origin origin = ifHeld.origin()
                    .orElseGet(() -> new Origin.Repeatable(resumption -> resumption.runOnNewThread(
                            () -> from(new Origin.Resumed(resumption)).runIfFree(name, worker, lease, task))));
            return keeper.standbys().acquire(request, lease, ifHeld.limit(), origin);
        }
        Optional<Lease> claim = keeper.names().acquire(request, lease).claim();
        return claim.isPresent() || ifHeld.limit().isZero()
                ? claim
                : keeper.waits().await(request, lease, ifHeld.limit());
    }

    private void run(Lease claim, Task task) throws Exception {
        FencingToken token = claim.token();
        String job = declaredJob.orElse(token.jobId().toString());
        arbiter.listener().started(job);
        long start = System.nanoTime();
        JobRun.Outcome outcome = JobRun.Outcome.FAILED;
        try {
            keeper.runWithin(new Claim(claim), maxRunTime, execution -> {
                task.run(execution);
                return true;
            });
            if (ClaimState.of(token).isCompletion()) {
                outcome = JobRun.Outcome.SUCCEEDED;
            }
        } catch (Exception | Error failure) {
            if (Failures.isOutcomeUnknown(failure)) {
                outcome = JobRun.Outcome.UNKNOWN;
            } else if (failure instanceof ExecutionCancelledException) {
                outcome = JobRun.Outcome.CANCELLED;
            }
            try {
                // The result is ignored: a refusal means that the name is already free or has a new holder.
                Acknowledgement unused = arbiter.release(token);
            } catch (SQLException | RuntimeException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        } finally {
            arbiter.listener().ran(new JobRun(job, outcome, Duration.ofNanos(Math.max(1, System.nanoTime() - start))));
        }
    }

    private static ClaimRequest request(
            String name, String worker, Duration lease, Duration interval, boolean standsBy) {
        return ClaimRequest.ofJob(
                JobId.of(name),
                worker,
                ClaimRequest.micros(lease),
                Optional.of(new ClaimRequest.NameTerms(interval, standsBy, OptionalLong.empty())));
    }

    private static Duration notNegative(String what, Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("The " + what + " must not be negative: " + duration);
        }
        return duration;
    }

    /** The work to do under a named lease. */
    @FunctionalInterface
    public interface Task {

        /** Does the work. The thread is interrupted if the lease is lost. */
        void run(Execution execution) throws Exception;
    }
}
