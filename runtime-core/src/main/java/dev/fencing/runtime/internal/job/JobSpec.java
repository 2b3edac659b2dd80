package dev.fencing.runtime.internal.job;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.Tick;
import dev.fencing.runtime.internal.store.WorkerColumn.Owner;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The settings with which a job runs.
 *
 * @param declaredName the name under which listeners receive the runs, if it is not that of the lease
 * @param worker recorded for diagnosis only
 * @param tick present if this call is a firing of a cron timer, which only one instance is to run
 * @param hasConstantName whether the job is known to use one name for all its calls
 */
public record JobSpec(
        Optional<String> declaredName,
        Owner owner,
        String worker,
        Duration lease,
        Optional<Duration> maxRunTime,
        Duration minInterval,
        IfHeld ifHeld,
        Optional<Tick> tick,
        boolean hasConstantName) {

    /** What a call does if its name is held, and what becomes of a run that does not succeed. */
    public enum Mode {
        /** The call waits. Nothing is resumed. */
        WAIT,
        /** The call stands by, and a run is resumed if its worker is lost or shut down. */
        RESUME_LOST,
        /** The call stands by, and a run is also repeated if it throws. */
        REPEAT_FAILED
    }

    /**
     * The mode, with its bounds.
     *
     * @param limit how long a call waits or stands by, and how long after its start a run is resumed
     */
    public record IfHeld(Mode mode, Duration limit, int maxAttempts) {

        public IfHeld {
            requireNotNegative("maximum wait", limit);
        }

        public IfHeld(Mode mode, Duration limit) {
            this(mode, limit, DEFAULT_ATTEMPTS);
        }
    }

    public static final int DEFAULT_ATTEMPTS = 5;

    /** Each call names its worker and its lease. */
    public static final JobSpec DEFAULTS = new JobSpec(
            Optional.empty(),
            Owner.NONE,
            "",
            Duration.ZERO,
            Optional.empty(),
            Duration.ZERO,
            new IfHeld(Mode.WAIT, Duration.ZERO),
            Optional.empty(),
            false);

    public JobSpec {
        requireNotNegative("minimum interval", minInterval);
    }

    public JobSpec declaredAs(String job, Owner newOwner) {
        return new JobSpec(
                Optional.of(job), newOwner, worker, lease, maxRunTime, minInterval, ifHeld, tick, hasConstantName);
    }

    public JobSpec by(String newWorker, Duration newLease) {
        return new JobSpec(
                declaredName, owner, newWorker, newLease, maxRunTime, minInterval, ifHeld, tick, hasConstantName);
    }

    public JobSpec withMaxRunTime(Duration limit) {
        return new JobSpec(
                declaredName, owner, worker, lease, Optional.of(limit), minInterval, ifHeld, tick, hasConstantName);
    }

    public JobSpec withMinInterval(Duration interval) {
        return new JobSpec(declaredName, owner, worker, lease, maxRunTime, interval, ifHeld, tick, hasConstantName);
    }

    public JobSpec with(IfHeld newIfHeld) {
        return new JobSpec(
                declaredName, owner, worker, lease, maxRunTime, minInterval, newIfHeld, tick, hasConstantName);
    }

    public JobSpec withTick(Optional<Tick> firing) {
        return new JobSpec(
                declaredName, owner, worker, lease, maxRunTime, minInterval, ifHeld, firing, hasConstantName);
    }

    public JobSpec withConstantName(boolean isConstant) {
        return new JobSpec(declaredName, owner, worker, lease, maxRunTime, minInterval, ifHeld, tick, isConstant);
    }

    public boolean standsBy() {
        return ifHeld.mode() != Mode.WAIT && !ifHeld.limit().isZero();
    }

    boolean repeatsFailures() {
        return ifHeld.mode() == Mode.REPEAT_FAILED;
    }

    /**
     * Returns the request for a claim of this job.
     *
     * @param resumes the epoch of the unfinished run that the claim continues
     */
    public ClaimRequest request(JobId name, String workerColumn, OptionalLong resumes) {
        return ClaimRequest.ofJob(
                name,
                workerColumn,
                ClaimRequest.micros(lease),
                Optional.of(new ClaimRequest.NameTerms(
                        minInterval, standsBy(), resumes, false, OptionalLong.empty(), tick, hasConstantName)));
    }

    public static Duration requireNotNegative(String what, Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("The " + what + " must not be negative: " + duration);
        }
        return duration;
    }
}
