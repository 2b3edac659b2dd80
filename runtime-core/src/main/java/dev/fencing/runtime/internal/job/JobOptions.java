package dev.fencing.runtime.internal.job;

import dev.fencing.runtime.internal.job.JobSpec.IfHeld;
import dev.fencing.runtime.internal.job.JobSpec.Mode;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The attributes of a {@code @FencedJob}, and what they mean. An empty one has the application's default. */
public record JobOptions(
        Optional<Duration> lease,
        Optional<Duration> minInterval,
        Optional<Duration> maxRunTime,
        IfTaken ifTaken,
        Optional<Duration> maxWait,
        boolean resumesAfterCrash,
        int maxAttempts) {

    /** A copy of the constants of {@code FencedJob.IfTaken}, since the runtime does not depend on the annotations. */
    public enum IfTaken {
        SKIP,
        THROW,
        WAIT,
        STAND_BY
    }

    /** What a takeover needs beyond the lease, with room for a busy machine. */
    private static final Duration WAIT_MARGIN = Duration.ofSeconds(5);

    private static final Duration DEFAULT_STANDBY = Duration.ofDays(1);

    /** @throws IllegalArgumentException if a setting is invalid; the message says what to change */
    public JobOptions {
        ifTaken = resumesAfterCrash && ifTaken == IfTaken.SKIP ? IfTaken.STAND_BY : ifTaken;
        require(lease.isEmpty() || lease.get().toMillis() >= 1, "lease must be at least 1ms.");
        require(maxRunTime.filter(Duration::isZero).isEmpty(), "maxRunTime must be positive.");
        require(
                !resumesAfterCrash || ifTaken == IfTaken.STAND_BY,
                "A job with ifTaken = " + ifTaken + " is repeated by its caller. Remove either resume or ifTaken.");
        require(
                maxWait.isEmpty() || (ifTaken != IfTaken.SKIP && ifTaken != IfTaken.THROW),
                "maxWait has no effect with ifTaken = " + ifTaken + ". Use WAIT, or resume = AFTER_CRASH.");
        require(maxAttempts >= 1, "maxAttempts must be at least 1.");
        require(
                maxAttempts == JobSpec.DEFAULT_ATTEMPTS || ifTaken == IfTaken.STAND_BY,
                "maxAttempts has no effect on a job that is not resumed. Set resume = AFTER_CRASH.");
    }

    public JobSpec applyTo(JobSpec defaults) {
        JobSpec spec = defaults.by(defaults.worker(), lease.orElse(defaults.lease()));
        spec = minInterval.map(spec::withMinInterval).orElse(spec);
        spec = maxRunTime.map(spec::withMaxRunTime).orElse(spec);
        return switch (ifTaken) {
            case SKIP, THROW -> spec;
            case WAIT ->
                spec.with(new IfHeld(
                        Mode.WAIT, maxWait.orElse(spec.lease().multipliedBy(2).plus(WAIT_MARGIN))));
            case STAND_BY ->
                spec.with(new IfHeld(
                        resumesAfterCrash ? Mode.RESUME_LOST : Mode.REPEAT_FAILED,
                        maxWait.orElse(DEFAULT_STANDBY),
                        maxAttempts));
        };
    }

    public boolean maySkip() {
        return ifTaken == IfTaken.WAIT ? minInterval.isPresent() : ifTaken != IfTaken.THROW;
    }

    /** Whether a call is skipped without knowing that the other run succeeds. */
    public boolean returnsAtOnce() {
        return ifTaken == IfTaken.SKIP || ifTaken == IfTaken.STAND_BY;
    }

    public boolean standsBy() {
        return ifTaken == IfTaken.STAND_BY && maxWait.filter(Duration::isZero).isEmpty();
    }

    public boolean repeatsFailures() {
        return standsBy() && !resumesAfterCrash && maxAttempts > 1;
    }

    /** Whether a call that did not run returns normally. Otherwise it throws. */
    public boolean skips(Origin origin, BooleanSupplier isDone) {
        return switch (ifTaken) {
            case SKIP -> true;
            case STAND_BY -> !(origin instanceof Origin.BeforeExit) || isDone.getAsBoolean();
            case THROW -> false;
            case WAIT -> minInterval.isPresent() && isDone.getAsBoolean();
        };
    }

    private static void require(boolean isValid, String problem) {
        if (!isValid) {
            throw new IllegalArgumentException(problem);
        }
    }
}
