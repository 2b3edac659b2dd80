package dev.fencing.runtime.internal.job;

import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.JobRun;
import dev.fencing.runtime.internal.claim.Acknowledger;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.claim.JobStore;
import dev.fencing.runtime.internal.claim.Lease;
import dev.fencing.runtime.internal.claim.NameClaimer;
import dev.fencing.runtime.internal.claim.SkipLog;
import dev.fencing.runtime.internal.claim.Waits;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.renewal.Renewals;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.JobStatements;
import dev.fencing.runtime.internal.store.LeaseRow;
import dev.fencing.runtime.internal.store.Tick;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The one path from a call of a job to its claim, its code and its outcome. Thread-safe.
 *
 * @param <E> the execution that the job's code receives
 */
public final class JobRunner<E> {

    public interface Body<E> {
        void run(E execution) throws Exception;
    }

    /** Runs a body while it renews the lease, and completes the claim if the body returns. */
    public interface Keeper<E> {
        void run(Lease claim, Optional<Duration> maxRunTime, Body<E> body) throws Exception;
    }

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.NamedLeases");

    private final NameClaimer names;
    private final Acknowledger acknowledger;
    private final FencingListener listener;
    private final Renewals renewals;
    private final Keeper<E> keeper;
    private final Waits waits;
    private final Standbys standbys;
    private final SkipLog skips;
    private volatile DeclaredJobs declared = DeclaredJobs.NONE;

    public JobRunner(JobStore store, NameClaimer names, Renewals renewals, Keeper<E> keeper) {
        this.names = names;
        this.acknowledger = new Acknowledger(store);
        this.listener = store.listener();
        this.renewals = renewals;
        this.keeper = keeper;
        this.waits = new Waits(names);
        this.standbys = new Standbys(names, waits, renewals);
        this.skips = new SkipLog(names);
    }

    /** Runs a job that has no timer. If the call stands by, its body is run again on a new thread. */
    public boolean run(JobSpec job, String name, Body<E> body) throws Exception {
        Timer thread =
                again -> again.runOnNewThread(() -> run(job, name, new Origin.Resumed(Instant.now(), again), body));
        return run(job, name, new Origin.Ordinary(Instant.now(), thread), body);
    }

    /** Returns whether the body ran; false if the name is taken. */
    public boolean run(JobSpec job, String name, Origin origin, Body<E> body) throws Exception {
        String listed = job.declaredName().orElse(name);
        JobId id = JobId.of(name);
        Optional<Run.Claimed> claimed;
        try {
            claimed = acquire(job, id, origin);
        } catch (SQLException | RuntimeException e) {
            // Callers may depend on the class of the pool's or driver's exception, so it is not wrapped.
            e.addSuppressed(new FailedClaim(id));
            listener.ran(new JobRun(listed, JobRun.Outcome.FAILED, Duration.ZERO));
            throw e;
        }
        if (claimed.isPresent()) {
            run(job, listed, claimed.get(), body);
        } else if (!(origin instanceof Origin.Resumed)) {
            // A repeated call was counted when it was first made, if it was made here at all.
            listener.ran(new JobRun(listed, JobRun.Outcome.SKIPPED, Duration.ZERO));
            skips.skipped(listed, id, job.owner());
        }
        return claimed.isPresent();
    }

    /**
     * Adds the jobs of an application context. A keeper may serve several.
     *
     * @param watches whether to resume and report their runs, whichever instance has begun them
     */
    public synchronized void declare(List<DeclaredJobs.Job> jobs, boolean watches) {
        declared = declared.and(jobs);
        standbys.declare(
                jobs.stream().filter(job -> watches && job.spec().standsBy()).toList());
    }

    public DeclaredJobs declared() {
        return declared;
    }

    /** Tells the listeners that a job exists, so that its meters appear before its first run. */
    public void announce(String job) {
        listener.declared(job);
    }

    /** Whether the last run under this name has succeeded, and no other has begun. */
    public boolean isDone(JobId name) throws SQLException {
        return names.read(name).isDone();
    }

    /** Whether this instance's keeper is running a task under this name. */
    public boolean isRunningHere(JobId name) {
        return renewals.isRunning(name);
    }

    /** Whether an operator has stopped or paused the name since its last claim. */
    public boolean wasStopped(JobId name) throws SQLException {
        return names.read(name).isLeftToOperator();
    }

    /** Whether another instance has done this tick. If the row cannot be read, it does not count as done. */
    public boolean isDone(JobId name, Tick tick) {
        try {
            return names.isDone(Optional.of(tick), names.read(name));
        } catch (SQLException e) {
            LOGGER.log(Level.DEBUG, "Reading the lease of a job failed.", e);
            return false;
        }
    }

    /** Returns the operator's reason if the name is paused. It serves a message, so a failure gives none. */
    public Optional<String> pauseReason(JobId name) {
        try {
            LeaseRow row = names.read(name);
            return row.pause().filter(pause -> row.isPaused()).map(LeaseRow.Pause::reason);
        } catch (SQLException e) {
            return Optional.empty();
        }
    }

    public Waits waits() {
        return waits;
    }

    public Standbys standbys() {
        return standbys;
    }

    /** Ends the calls that wait or stand by, and tells the running jobs that the application is shutting down. */
    public void stop() {
        waits.stop();
        standbys.stop();
    }

    private Optional<Run.Claimed> acquire(JobSpec job, JobId name, Origin origin) throws SQLException {
        if (job.standsBy() || origin instanceof Origin.Resumed) {
            return standbys.acquire(job, name, origin);
        }
        ClaimRequest request = job.request(name, job.worker(), OptionalLong.empty());
        Optional<Lease> claim = names.acquire(request, job.lease()).claim();
        if (claim.isEmpty()) {
            claim = waits.await(request, job.lease(), job.ifHeld().limit());
        }
        return claim.map(made -> new Run.Claimed(new Run(origin.time(), 1), made));
    }

    private void run(JobSpec job, String listed, Run.Claimed claimed, Body<E> body) throws Exception {
        FencingToken token = claimed.claim().token();
        CurrentRun current = CurrentRun.of(claimed.run(), job, standbys::isStopped);
        listener.started(listed);
        long start = System.nanoTime();
        JobRun.Outcome outcome = JobRun.Outcome.FAILED;
        CurrentRun.Scope scope = current.enter();
        try (scope) {
            keeper.run(claimed.claim(), job.maxRunTime(), execution -> {
                body.run(execution);
                if (!ClaimState.of(token).isAcknowledged()) {
                    current.throwIfStopped();
                }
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
            boolean isLost = isLost(job, token, failure, since(start)) || current.isShutdown(failure);
            String ending = isLost ? JobStatements.EXPIRE : JobStatements.FAIL;
            end(token, job.standsBy() ? ending : JobStatements.RELEASE, failure);
            throw failure;
        } finally {
            listener.ran(new JobRun(listed, outcome, since(start)));
        }
    }

    /** A run that is cancelled for exceeding its maximum run time has failed, and has not been lost. */
    private static boolean isLost(JobSpec job, FencingToken token, Throwable failure, Duration time) {
        return failure instanceof ExecutionCancelledException lost
                && token.equals(lost.token())
                && job.maxRunTime().filter(limit -> limit.compareTo(time) <= 0).isEmpty();
    }

    /** A refusal is ignored: it means that the name is already free, or has a new holder. */
    private void end(FencingToken token, String statement, Throwable failure) {
        // Pools lend no connection to an interrupted thread.
        boolean wasInterrupted = Thread.interrupted();
        try {
            if (!acknowledger.send(statement, token).isAccepted()
                    && failure instanceof ExecutionCancelledException
                    && wasStopped(token.jobId())) {
                LOGGER.log(
                        Level.WARNING,
                        "An operator has stopped " + token
                                + pauseReason(token.jobId())
                                        .map(reason -> ", and paused the job with the reason: " + reason)
                                        .orElse("")
                                + ".");
            }
        } catch (SQLException | RuntimeException e) {
            failure.addSuppressed(e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(Math.max(1, System.nanoTime() - nanos));
    }

    /** Puts the job's name into a stack trace. */
    private static final class FailedClaim extends Exception {
        private static final long serialVersionUID = 1L;

        FailedClaim(JobId name) {
            super("The job " + name.printable() + " could not be claimed, and has not run.", null, false, false);
        }
    }
}
