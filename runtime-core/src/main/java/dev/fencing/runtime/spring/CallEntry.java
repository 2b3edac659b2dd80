package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.job.Resumption;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;

/**
 * The outermost advice of a bean with jobs. It notes in the invocation what the job's own advice can no longer see
 * after the other advice, which may change the arguments or switch threads, as {@code @Async} does.
 */
final class CallEntry implements MethodInterceptor {

    static final CallEntry INSTANCE = new CallEntry();

    private static final String KEY = CallEntry.class.getName();
    private static final ThreadLocal<@Nullable Repetition> REPETITION = new ThreadLocal<>();
    private static final ThreadLocal<@Nullable Firing> FIRING = new ThreadLocal<>();

    /** A call of this job by its cron timer, with the time for which it was scheduled. */
    private record Firing(Object job, Instant time) {}

    /** A call of this job that Fencing makes itself. Other jobs that it calls are ordinary calls. */
    private record Repetition(Object job, Resumption resumption) {}

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Note(
            Object identity,
            Instant time,
            Map<String, Exception> failures,
            @Nullable Object[] arguments,
            @Nullable Repetition repetition,
            @Nullable Firing firing) {}

    private CallEntry() {}

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        ((ProxyMethodInvocation) invocation)
                .setUserAttribute(
                        KEY,
                        new Note(
                                new Object(),
                                Instant.now(),
                                new ConcurrentHashMap<>(),
                                invocation.getArguments().clone(),
                                REPETITION.get(),
                                FIRING.get()));
        // The calls that the job itself makes are not the timer's.
        FIRING.remove();
        return invocation.proceed();
    }

    /** Makes the call of this job's cron timer. */
    static void fire(Object job, Instant scheduledTime, Runnable call) {
        FIRING.set(new Firing(job, scheduledTime));
        try {
            call.run();
        } finally {
            FIRING.remove();
        }
    }

    /** Returns the time for which the job's own cron timer has scheduled this call, if it has made it. */
    static Optional<Instant> scheduledTime(Object job, MethodInvocation invocation) {
        return note(invocation)
                .map(Note::firing)
                .filter(firing -> firing.job().equals(job))
                .map(Firing::time);
    }

    /** Makes a call in which this job runs only if its work is still unfinished. */
    static void repeat(Object job, Resumption resumption, Runnable call) {
        REPETITION.set(new Repetition(job, resumption));
        try {
            call.run();
        } finally {
            REPETITION.remove();
            resumption.end();
        }
    }

    static Optional<Resumption> resumption(Object job, MethodInvocation invocation) {
        return note(invocation)
                .map(Note::repetition)
                .or(() -> Optional.ofNullable(REPETITION.get()))
                .filter(repetition -> repetition.job().equals(job))
                .map(Repetition::resumption);
    }

    /** Returns the arguments as the caller has passed them. */
    static @Nullable Object[] arguments(MethodInvocation invocation) {
        return note(invocation).map(Note::arguments).orElseGet(invocation::getArguments);
    }

    /** Returns when the proxy was called, which is the same for each of an aspect's retries. */
    static Instant time(MethodInvocation invocation) {
        return note(invocation).map(Note::time).orElseGet(Instant::now);
    }

    /** Holds the exception of this call's previous run under each name, for an aspect that retries the call. */
    static Map<String, Exception> failures(MethodInvocation invocation) {
        return note(invocation).map(Note::failures).orElseGet(ConcurrentHashMap::new);
    }

    /** Returns the same object each time that an aspect proceeds with one call of the proxy. */
    static Object identity(MethodInvocation invocation) {
        return note(invocation).map(Note::identity).orElseGet(Object::new);
    }

    private static Optional<Note> note(MethodInvocation invocation) {
        return Optional.ofNullable((Note) ((ProxyMethodInvocation) invocation).getUserAttribute(KEY));
    }
}
