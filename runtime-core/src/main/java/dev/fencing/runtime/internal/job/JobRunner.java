package dev.fencing.runtime.internal.job;

import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.JobRun;
import dev.fencing.runtime.internal.claim.Acknowledger;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.claim.Lease;
import dev.fencing.runtime.internal.claim.NameClaimer;
import dev.fencing.runtime.internal.claim.SkipLog;
import dev.fencing.runtime.internal.claim.Waits;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.renewal.Renewals;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.JobStatements;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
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

    private final NameClaimer names;
    private final Acknowledger acknowledger;
    private final Keeper<E> keeper;
    private final Waits waits;
    private final Standbys standbys;
    private final SkipLog skips;

    public JobRunner(NameClaimer names, Acknowledger acknowledger, Renewals renewals, Keeper<E> keeper) {
        this.names = names;
        this.acknowledger = acknowledger;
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
        String declared = job.declaredName().orElse(name);
        Optional<Run.Claimed> claimed;
        try {
            claimed = acquire(job, JobId.of(name), origin);
        } catch (SQLException | RuntimeException e) {
            listener().ran(new JobRun(declared, JobRun.Outcome.FAILED, Duration.ZERO));
            throw e;
        }
        if (claimed.isPresent()) {
            run(job, declared, claimed.get(), body);
        } else if (!(origin instanceof Origin.Resumed)) {
            // A repeated call was counted when it was first made, if it was made here at all.
            listener().ran(new JobRun(declared, JobRun.Outcome.SKIPPED, Duration.ZERO));
            skips.skipped(declared, JobId.of(name), job.owner());
        }
        return claimed.isPresent();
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
        if (job.standsBy()) {
            return standbys.acquire(job, name, origin);
        }
        ClaimRequest request = job.request(name, job.worker(), OptionalLong.empty());
        Optional<Lease> claim = names.acquire(request, job.lease()).claim();
        if (claim.isEmpty()) {
            claim = waits.await(request, job.lease(), job.ifHeld().limit());
        }
        return claim.map(made -> new Run.Claimed(new Run(origin.time(), 1), made));
    }

    private void run(JobSpec job, String declared, Run.Claimed claimed, Body<E> body) throws Exception {
        FencingToken token = claimed.claim().token();
        CurrentRun current = CurrentRun.of(claimed.run(), job, standbys::isStopped);
        listener().started(declared);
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
            listener().ran(new JobRun(declared, outcome, since(start)));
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
            acknowledger.send(statement, token);
        } catch (SQLException | RuntimeException e) {
            failure.addSuppressed(e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private FencingListener listener() {
        return acknowledger.listener();
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(Math.max(1, System.nanoTime() - nanos));
    }
}
