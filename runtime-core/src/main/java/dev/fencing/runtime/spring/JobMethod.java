package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.job.Durations;
import dev.fencing.runtime.internal.job.JobOptions;
import dev.fencing.runtime.internal.job.JobSpec;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
 * @param bareNumbers the durations that have no unit, by attribute
 */
record JobMethod(
        Method method,
        JobName name,
        JobOptions options,
        boolean keepsTransactions,
        TransactionDefinition transaction,
        Map<String, String> bareNumbers) {

    JobMethod {
        Class<?> type = method.getReturnType();
        if (options.maySkip() && type != void.class && type != Void.class && skippedResult(type) == null) {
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
        JobName name = JobName.parse(attribute.apply("value"), method);
        Map<String, String> bareNumbers = new TreeMap<>();
        JobOptions options = new JobOptions(
                duration("lease", attribute, bareNumbers),
                duration("minInterval", attribute, bareNumbers),
                duration("maxRunTime", attribute, bareNumbers),
                JobOptions.IfTaken.valueOf(
                        annotation.getValue("ifTaken").orElseThrow().toString()),
                // An application may have the annotations of a release without the remaining attributes.
                annotation.getValue("maxWait").isPresent()
                        ? duration("maxWait", attribute, bareNumbers)
                        : Optional.empty(),
                has(annotation, "resume", "AFTER_CRASH"),
                annotation.getValue("maxAttempts", Integer.class).orElse(JobSpec.DEFAULT_ATTEMPTS));
        return new JobMethod(method, name, options, has(annotation, "transactions", "EACH"), transaction, bareNumbers);
    }

    /**
     * Returns a copy with the timeout and isolation level of this method's {@code @Transactional}, which Spring would
     * ignore, because the method only joins the fenced transaction.
     */
    FencedJobs configure(FencedJobs defaults) {
        FencedJobs jobs = defaults.declare(name.template()).withTimeout(transaction.getTimeout());
        return Stream.of(Isolation.values())
                .filter(level -> level != Isolation.DEFAULT && level.value() == transaction.getIsolationLevel())
                .findFirst()
                .map(jobs::withIsolation)
                .orElse(jobs);
    }

    @Nullable
    Object skippedResult() {
        return skippedResult(method.getReturnType());
    }

    private static boolean has(MergedAnnotation<?> annotation, String key, String constant) {
        return annotation
                .getValue(key)
                .filter(value -> value.toString().equals(constant))
                .isPresent();
    }

    private static @Nullable Object skippedResult(Class<?> type) {
        if (type == boolean.class || type == Boolean.class) {
            return false;
        }
        return type == Optional.class ? Optional.empty() : null;
    }

    private static Optional<Duration> duration(
            String key, UnaryOperator<String> attribute, Map<String, String> bareNumbers) {
        String text = attribute.apply(key).strip();
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Duration duration = Durations.parse(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        key + " is \"" + text + "\". Write a duration such as 30s, 5m or PT1H."));
        if (Durations.isBareNumber(text) && !duration.isZero()) {
            bareNumbers.put(key, text);
        }
        return Optional.of(duration);
    }
}
