package dev.fencing.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method of a Spring bean as a job: the runtime takes the named lease, and every commit on the job's thread to
 * the lease table's database succeeds only if the lease is still held. The method, and whatever it calls, may write
 * tables that are declared with {@link Fence#TRANSACTION}. {@link #transactions} says whether it keeps the transactions
 * that it has, or runs in one.
 *
 * <p>The method must be called through the bean's proxy, outside any transaction. It should read its inputs itself,
 * because values that were read before the lease was taken may be stale. Every exception reaches the caller unchanged,
 * unless the lease was lost. A run that has lost its lease always throws.
 *
 * <p>In a test whose context has no {@code DataSource}, the method is a plain call, without a lease or a transaction.
 *
 * <p>Durations are written as in {@code 30s}, {@code 5m} or {@code PT1H}, and may be {@code ${property}} placeholders.
 * A number other than 0 needs its unit, which may follow a placeholder, as in {@code ${property}ms}.
 *
 * <p>In the name, the value of an expression can be text, a number, an enum, a UUID, a date or time, a path, a record,
 * or a class with one field or only final fields.
 *
 * <p>For a repair from a controller, write a second method with the same lease name, and call it outside any
 * transaction. It cannot overlap a scheduled run, and is skipped during that job's minimum interval. Declare it as
 * {@code boolean} to learn whether it ran, or give it {@code ifTaken = THROW}.
 *
 * <p><b>Give that method no {@code minInterval}, and do not call the scheduled method yourself.</b> A repair in the
 * afternoon would otherwise start an interval that cancels the next night's run. Do not give it {@code resume} or
 * {@code STAND_BY} either, which could start it later without the caller's security context.
 *
 * <p>To spread a job over instances, give each part of the data its own name, as in {@code booking-#{#region}}, and set
 * {@code ifTaken = SKIP}. On every instance, let another bean call the method once for each region.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface FencedJob {

    /**
     * The name of the lease. Runs with the same name exclude each other. It may contain {@code ${property}}
     * placeholders, and expressions over the method's arguments, as in {@code invoice-#{#order.id}}, or over beans, as
     * in <code>tidy-#{&#64;tenants.current()}</code>. Calls that do different work need different names.
     *
     * <p>Runs under an old and a new name do not exclude each other. Before you change the name of a deployed job, or
     * add a key to it, see "Renaming a job" in {@code docs/scheduled-jobs.md}.
     */
    String value();

    /**
     * How long after the start of a successful run the name stays taken, by the database's clock. A run that fails can
     * be repeated at once. A resumed run keeps the start of its first attempt.
     *
     * <p>Without this attribute, the name is free when the run ends, but each tick of a {@code @Scheduled(cron = ...)}
     * job runs once on all instances together. An explicit interval replaces that default, and {@code "0s"} switches it
     * off.
     */
    String minInterval() default "";

    /** When to stop renewing the lease of a run that hangs. The default is {@code fencing.runtime.max-run-time}. */
    String maxRunTime() default "";

    /** How long the name stays taken without a renewal. The default is {@code fencing.runtime.lease}. */
    String lease() default "";

    /**
     * What a call does if the name is taken. A method with parameters must state it, because the run that holds the
     * name may not do the work of this call. That does not apply to parameters with which a framework only describes
     * the run, such as Quartz's {@code JobExecutionContext}, an {@code ApplicationReadyEvent} or a runner's command
     * line.
     */
    IfTaken ifTaken() default IfTaken.DEFAULT;

    /**
     * How long a call waits or stands by for a name that is taken. The default is twice the lease plus five seconds for
     * a call that waits, and one day for a job that is resumed. With {@code 0}, it does neither. It is also how long
     * after its start an unfinished run is resumed.
     */
    String maxWait() default "";

    /**
     * Whether an unfinished run is resumed.
     *
     * <p>Fencing resumes a run only if the lease table shows that the same job of the same application began it. Any
     * other unfinished run under that name, such as a repair, is only logged.
     *
     * <ul>
     *   <li>The application is recognised by {@code spring.application.name}, or else by its
     *       {@code @SpringBootApplication} class. Applications that share a lease table need different job names, such
     *       as {@code ${spring.application.name}-cleanup}.
     *   <li>The job is recognised by its bean and method, or by the text of a {@code @Scheduled}. A release can move or
     *       rename the method, or change the schedule, but not both at once.
     *   <li>An instance also repeats its own latest call, if that was skipped because of the lost run or could not
     *       reach the database. This needs no {@code @Scheduled}, but a restart forgets the call.
     *   <li>A repeated call does not have the thread-local values of the original caller. Set a tenant in an aspect on
     *       the job's method.
     * </ul>
     *
     * <p>In a Kubernetes CronJob, a restarted pod would skip its call and exit with 0 while the dead pod's lease is
     * still valid. With {@code AFTER_CRASH}, a call from {@code main} or a runner therefore waits for the other run,
     * logs that, and takes over if necessary. It throws {@code LeaseTakenException} if the other run fails, or after
     * {@code maxWait}.
     *
     * <p>An application with a web server, a listener or a timer is taken for a service, and its call returns at once
     * so that it becomes ready. If {@code main} then closes such an application, as {@code SpringApplication.exit}
     * does, it waits at that point. The outcome does not affect its exit code.
     */
    Resume resume() default Resume.DEFAULT;

    /** How often Fencing starts one run of a job that is resumed, including the first time. */
    int maxAttempts() default 5;

    /**
     * Whether the method runs in one transaction or keeps its own. With {@code EACH}, an existing method commits where
     * it did before. A listener needs {@code ONE}, so that one commit does its work and records it as done. There is no
     * default, because the wrong choice silently changes what is stored.
     *
     * <p>With {@code ONE}, {@code @Transactional} sets only the timeout and the isolation level of the job's
     * transaction. A {@code ONE} job gets {@code IllegalStateException} if it calls a {@code @Transactional} method
     * that asks for a stronger level. For a {@code TransactionTemplate}, Spring makes this check only with
     * {@code setValidateExistingTransaction(true)}.
     */
    Transactions transactions();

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
         * <p>A call returns at once if the name is taken, so leave out {@link FencedJob#ifTaken}, or set it to
         * {@code SKIP} if the method has parameters. Only in a process that is about to exit does a call wait for the
         * run. This suits jobs that must not wait for their next firing.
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
        /** As {@link #SKIP}, but refused for a method that {@linkplain FencedJob#ifTaken must choose}. */
        DEFAULT,

        /**
         * Returns without running the method. This suits periodic jobs, which another instance is running. The method
         * must be void, or return a boolean or an {@code Optional}, which is then false or empty.
         */
        SKIP,

        /** Throws the runtime's {@code LeaseTakenException}, so that the scheduler or broker tries again later. */
        THROW,

        /**
         * Waits for the run that holds the name, and takes over if its lease expires. The call is then skipped if that
         * run has succeeded within {@link #minInterval}, and runs otherwise. After {@link #maxWait} it throws
         * {@code LeaseTakenException}. This suits messages and one-off jobs: none is lost, and duplicates are dropped.
         *
         * <p>The waiting call runs the method if the holder throws, or if the holder has died or is paused and its
         * lease expires. Without a {@code minInterval}, it also runs the method after the holder has succeeded. After a
         * {@code LeaseTakenException}, a broker delivers the message again.
         */
        WAIT,

        /**
         * As {@link Resume#AFTER_CRASH}, and also repeats a run that throws, up to {@link #maxAttempts} times in all
         * and with growing pauses. Whatever the method does before it throws is then done again.
         *
         * <p>A job that sends a mail and then throws would send five, and {@code @Retryable} multiplies that number.
         */
        STAND_BY
    }
}
