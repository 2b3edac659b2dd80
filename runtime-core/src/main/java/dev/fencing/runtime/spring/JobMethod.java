package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.job.JobOptions;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Isolation;

/**
 * The settings of a {@code @FencedJob} method.
 *
 * @param transaction what {@code @Transactional} declares for the method, or the defaults
 */
record JobMethod(
        Method method, JobName name, JobOptions options, boolean keepsTransactions, TransactionDefinition transaction) {

    JobMethod {
        Class<?> type = method.getReturnType();
        if (options.maySkip() && !hasSkippedResult(type)) {
            throw new IllegalArgumentException("A skipped run has no " + type.getSimpleName()
                    + " to return. Return void, boolean or Optional, or set ifTaken = THROW.");
        }
        int propagation = transaction.getPropagationBehavior();
        if (!keepsTransactions
                && (propagation == TransactionDefinition.PROPAGATION_NOT_SUPPORTED
                        || propagation == TransactionDefinition.PROPAGATION_NEVER)) {
            throw new IllegalArgumentException(
                    "The propagation of its @Transactional asks for no transaction, but transactions = ONE"
                            + " begins one. Set transactions = FencedJob.Transactions.EACH.");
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
        JobAnnotation annotation = new JobAnnotation(method, placeholders);
        return new JobMethod(
                method, annotation.name(), annotation.options(), annotation.keepsTransactions(), transaction);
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

    /** Whether only one instance runs each tick of a cron timer. Any minimum interval replaces that, even zero. */
    boolean runsOncePerTick() {
        return options.minInterval().isEmpty() && hasSkippedResult(method.getReturnType());
    }

    @Nullable
    Object skippedResult() {
        return skippedResult(method.getReturnType());
    }

    private static boolean hasSkippedResult(Class<?> type) {
        return type == void.class || type == Void.class || skippedResult(type) != null;
    }

    private static @Nullable Object skippedResult(Class<?> type) {
        if (type == boolean.class || type == Boolean.class) {
            return false;
        }
        return type == Optional.class ? Optional.empty() : null;
    }
}
