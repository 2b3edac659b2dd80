package dev.fencing.runtime.spring;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Isolation;

/**
 * The settings of a {@code @FencedJob} method.
 *
 * @param transaction what {@code @Transactional} declares for the method, or the defaults
 */
record JobMethod(
        Method method,
        JobName name,
        Optional<Duration> lease,
        Optional<Duration> minInterval,
        Optional<Duration> maxRunTime,
        IfTaken ifTaken,
        Optional<Duration> maxWait,
        boolean keepsTransactions,
        TransactionDefinition transaction) {

    /** A copy of the constants of {@code FencedJob.IfTaken}, since the runtime does not depend on the annotations. */
    enum IfTaken {
        SKIP,
        THROW,
        THROW_UNLESS_DONE,
        WAIT,
        STAND_BY
    }

    /** What a takeover needs beyond the lease, with room for a busy machine. */
    private static final Duration WAIT_MARGIN = Duration.ofSeconds(5);

    private static final Duration LONGEST_LEASE_TO_OUTLAST = Duration.ofMinutes(1);
    private static final Duration DEFAULT_STANDBY = Duration.ofDays(1);

    JobMethod {
        if (lease.isPresent() && lease.get().toMillis() < 1) {
            throw new IllegalArgumentException("lease must be at least 1ms.");
        }
        if (maxRunTime.isPresent() && maxRunTime.get().isZero()) {
            throw new IllegalArgumentException("maxRunTime must be positive.");
        }
        if (ifTaken == IfTaken.THROW_UNLESS_DONE && minInterval.isEmpty()) {
            throw new IllegalArgumentException(
                    "THROW_UNLESS_DONE needs a minInterval, for which a run counts as done.");
        }
        if (maxWait.isPresent() && (ifTaken == IfTaken.SKIP || ifTaken == IfTaken.THROW)) {
            throw new IllegalArgumentException(
                    "maxWait has no effect with ifTaken = " + ifTaken + ". Use WAIT or STAND_BY.");
        }
        Class<?> type = method.getReturnType();
        if (maySkip(ifTaken, minInterval) && type != void.class && type != Void.class && skippedResult(type) == null) {
            throw new IllegalArgumentException("A skipped run has no " + type.getSimpleName()
                    + " to return. Return void, boolean or Optional, or set ifTaken = THROW.");
        }
        int propagation = transaction.getPropagationBehavior();
        if (!keepsTransactions
                && (propagation == TransactionDefinition.PROPAGATION_NOT_SUPPORTED
                        || propagation == TransactionDefinition.PROPAGATION_NEVER)) {
            throw new IllegalArgumentException(
                    "The propagation of its @Transactional asks for no transaction, but a job"
                            + " runs in one by default. Set transactions = FencedJob.Transactions.EACH.");
        }
    }

    boolean maySkip() {
        return maySkip(ifTaken, minInterval);
    }

    /** Whether a call is skipped without knowing that the other run succeeds. */
    boolean returnsAtOnce() {
        return ifTaken == IfTaken.SKIP || ifTaken == IfTaken.STAND_BY;
    }

    boolean standsBy() {
        return ifTaken == IfTaken.STAND_BY && maxWait.filter(Duration::isZero).isEmpty();
    }

    /** Whether a transaction of the method's caller is suspended, as Spring would do without the job. */
    boolean suspendsCaller() {
        return transaction.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW
                || transaction.getPropagationBehavior() == TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
    }

    /**
     * Reads the settings from the method's {@code @FencedJob}, and resolves their property placeholders.
     *
     * @throws IllegalArgumentException if a setting is invalid; the message says what to change
     */
    static JobMethod of(Method method, UnaryOperator<String> placeholders, TransactionDefinition transaction) {
        MergedAnnotation<?> annotation = MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
                .get(JobMethods.ANNOTATION);
        UnaryOperator<String> attribute = key -> placeholders.apply(annotation.getString(key));
        return new JobMethod(
                method,
                JobName.parse(attribute.apply("value"), method),
                duration("lease", attribute),
                duration("minInterval", attribute),
                duration("maxRunTime", attribute),
                IfTaken.valueOf(annotation.getValue("ifTaken").orElseThrow().toString()),
                // An application may have the annotations of a release without the next two attributes.
                annotation.getValue("maxWait").isPresent() ? duration("maxWait", attribute) : Optional.empty(),
                annotation
                        .getValue("transactions")
                        .filter(mode -> mode.toString().equals("EACH"))
                        .isPresent(),
                transaction);
    }

    /**
     * Returns a runner with this method's settings. They include the timeout and isolation level of its
     * {@code @Transactional}, which Spring would ignore, because the method only joins the fenced transaction.
     */
    FencedJobs configure(FencedJobs defaults) {
        FencedJobs jobs = defaults.declare(name.template()).withTimeout(transaction.getTimeout());
        jobs = Stream.of(Isolation.values())
                .filter(level -> level != Isolation.DEFAULT && level.value() == transaction.getIsolationLevel())
                .findFirst()
                .map(jobs::withIsolation)
                .orElse(jobs);
        jobs = lease.map(jobs::withLease).orElse(jobs);
        jobs = minInterval.map(jobs::withMinInterval).orElse(jobs);
        jobs = maxRunTime.map(jobs::withMaxRunTime).orElse(jobs);
        return switch (ifTaken) {
            case SKIP, THROW -> jobs;
            case THROW_UNLESS_DONE, WAIT ->
                jobs.withWait(maxWait.orElse(jobs.lease().multipliedBy(2).plus(WAIT_MARGIN)));
            case STAND_BY -> jobs.withStandby(maxWait.orElse(DEFAULT_STANDBY));
        };
    }

    /**
     * Whether a call of {@code THROW_UNLESS_DONE} does not wait. It waits only to outlast a holder that has died, which
     * a run in this instance has not, and which would take too long with a long lease.
     */
    boolean throwsAtOnce(FencedJobs jobs, String leaseName) {
        return ifTaken == IfTaken.THROW_UNLESS_DONE
                && maxWait.isEmpty()
                && (jobs.lease().compareTo(LONGEST_LEASE_TO_OUTLAST) > 0 || jobs.isRunningHere(leaseName));
    }

    @Nullable
    Object skippedResult() {
        return skippedResult(method.getReturnType());
    }

    private static boolean maySkip(IfTaken ifTaken, Optional<Duration> minInterval) {
        return ifTaken == IfTaken.WAIT ? minInterval.isPresent() : ifTaken != IfTaken.THROW;
    }

    private static @Nullable Object skippedResult(Class<?> type) {
        if (type == boolean.class || type == Boolean.class) {
            return false;
        }
        return type == Optional.class ? Optional.empty() : null;
    }

    private static Optional<Duration> duration(String key, UnaryOperator<String> attribute) {
        String text = attribute.apply(key).strip();
        if (text.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Durations.parse(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        key + " is \"" + text + "\". Write a duration such as 30s, 5m or PT1H.")));
    }
}
