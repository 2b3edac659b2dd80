package dev.fencing.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method of a Spring bean as a job: the runtime takes the named lease, runs the whole method in a fenced
 * transaction, and commits only if the lease is still held. The method may write tables that are declared with
 * {@link Fence#TRANSACTION}.
 *
 * <p>The method must be called through the bean's proxy, outside any transaction. Durations are written as in
 * {@code 30s}, {@code 5m} or {@code PT1H}, and may be {@code ${property}} placeholders.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface FencedJob {

    /**
     * The name of the lease. Runs with the same name exclude each other. It may contain {@code ${property}}
     * placeholders, and expressions over the method's arguments, as in {@code invoice-#{#order.id}}.
     */
    String value();

    /** How long after the start of a run the name stays taken, even if the run ends sooner. By default, not at all. */
    String minInterval() default "";

    /** When to stop renewing the lease of a run that hangs. The default is {@code fencing.runtime.max-run-time}. */
    String maxRunTime() default "";

    /** What a call does if the name is taken. */
    IfTaken ifTaken() default IfTaken.SKIP;

    /** What a call does if the name of its job is taken. */
    enum IfTaken {
        /** Returns without running the method. This suits periodic jobs, which another instance is running. */
        SKIP,

        /** Throws, so that the scheduler or broker tries again later. This suits messages and one-off jobs. */
        THROW
    }
}
