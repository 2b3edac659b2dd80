package dev.fencing.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method of a Spring bean as a job: the runtime takes the named lease, and every commit on the job's thread to
 * the lease table's database succeeds only if the lease is still held. The method, and whatever it calls, may write
 * tables that are declared with {@link Fence#TRANSACTION}. By default, the whole method runs in one transaction. With
 * {@link Transactions#EACH}, it keeps the transactions that it has.
 *
 * <p>The method must be called through the bean's proxy, outside any transaction. It should read its inputs itself,
 * because values that were read before the lease was taken may be stale. Every exception reaches the caller unchanged,
 * unless the lease was lost. A run that has lost its lease always throws.
 *
 * <p>Durations are written as in {@code 30s}, {@code 5m} or {@code PT1H}, and may be {@code ${property}} placeholders.
 *
 * <p>In the name, the value of an expression can be text, a number, an enum, a UUID, a date or time, a path, a record,
 * or a class with one field or only final fields.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface FencedJob {

    /**
     * The name of the lease. Runs with the same name exclude each other. It may contain {@code ${property}}
     * placeholders, and expressions over the method's arguments, as in {@code invoice-#{#order.id}}, or over beans, as
     * in <code>tidy-#{&#64;tenants.current()}</code>. Calls that do different work need different names.
     */
    String value();

    /**
     * How long after the start of a successful run the name stays taken, by the database's clock. By default, it is
     * free when the run ends. A run that fails can be repeated at once. A resumed run keeps the start of its first
     * attempt.
     */
    String minInterval() default "";

    /** When to stop renewing the lease of a run that hangs. The default is {@code fencing.runtime.max-run-time}. */
    String maxRunTime() default "";

    /** How long the name stays taken without a renewal. The default is {@code fencing.runtime.lease}. */
    String lease() default "";

    /** What a call does if the name is taken. */
    IfTaken ifTaken() default IfTaken.SKIP;

    /**
     * How long a call waits or stands by for a name that is taken. The default is twice the lease plus five seconds for
     * a call that waits, and one day for a job that is resumed. With {@code 0}, it does neither. It is also how long
     * after its start an unfinished run is resumed.
     */
    String maxWait() default "";

    /** Whether an unfinished run is resumed. */
    Resume resume() default Resume.DEFAULT;

    /** How often Fencing starts one run of a job that is resumed, including the first time. */
    int maxAttempts() default 5;

    /** Whether the method runs in one transaction or keeps its own. */
    Transactions transactions() default Transactions.ONE;

    /** Which unfinished runs of a job are resumed. */
    enum Resume {
        /** None, unless the job has {@link IfTaken#STAND_BY}. */
        DEFAULT,

        /**
         * A run whose worker has died, has paused past its lease or was shut down. A run that has thrown is never
         * repeated. One instance of the same application calls the method again, through its scheduler and the bean's
         * proxy. That may be any instance on which the method's {@code @Scheduled} timer could fire, or whose own call
         * was skipped. The job gets the time of the first attempt from the runtime's {@code CurrentJob.firstStart()}.
         *
         * <p>A call returns at once if the name is taken, so leave {@link FencedJob#ifTaken} at its default. Only in a
         * process that is about to exit does it wait for the run. This suits jobs that must not wait for their next
         * firing.
         */
        AFTER_CRASH
    }

    /** The transactions of a job. Either way, each commit checks the lease. */
    enum Transactions {
        /**
         * Runs the whole method in one transaction, which templates and {@code @Transactional} methods join. Every
         * exception rolls it back. {@code @Transactional} on the method or its class sets the isolation level and the
         * timeout; its {@code readOnly} and rollback rules are ignored.
         */
        ONE,

        /**
         * Begins no transaction and changes none, so the method commits where it would without the annotation. What a
         * failed or superseded run has committed stays committed, so its steps must be safe to repeat.
         */
        EACH
    }

    /** What a call does if the name of its job is taken. */
    enum IfTaken {
        /**
         * Returns without running the method. This suits periodic jobs, which another instance is running. The method
         * must be void, or return a boolean or an {@code Optional}, which is then false or empty.
         */
        SKIP,

        /** Throws the runtime's {@code LeaseTakenException}, so that the scheduler or broker tries again later. */
        THROW,

        /**
         * As {@link #WAIT}, but requires a {@link #minInterval}. Unless {@link #maxWait} is set, it throws at once if
         * the run that holds the name is in the same application instance, or the lease is longer than a minute.
         *
         * @deprecated Use {@link #WAIT}, which always waits for the run that holds the name.
         */
        @Deprecated(since = "0.5.0")
        THROW_UNLESS_DONE,

        /**
         * Waits for the run that holds the name, and takes over if its lease expires. The call is then skipped if that
         * run has succeeded within {@link #minInterval}, and runs otherwise. After {@link #maxWait} it throws
         * {@code LeaseTakenException}. This suits messages and one-off jobs: none is lost, and duplicates are dropped.
         */
        WAIT,

        /**
         * As {@link Resume#AFTER_CRASH}, and also repeats a run that throws, up to {@link #maxAttempts} times in all
         * and with growing pauses. Whatever the method does before it throws is then done again.
         */
        STAND_BY
    }
}
