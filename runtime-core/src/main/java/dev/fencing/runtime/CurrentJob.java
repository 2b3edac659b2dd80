package dev.fencing.runtime;

import dev.fencing.runtime.internal.fence.RunningJob;
import dev.fencing.runtime.internal.fence.ThreadScope;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The job that this thread is running: a {@code @FencedJob} method, a fenced callback of {@code FencedJobs}, or the
 * task of {@link FencingDataSource#runFenced}.
 */
public final class CurrentJob {
    private CurrentJob() {}

    /** Returns the execution whose claim fences this thread's commits, or empty if there is none. */
    public static Optional<Execution> execution() {
        return ThreadScope.currentJob().map(job -> (Execution) job.execution());
    }

    /**
     * Returns a task that runs as part of the current job on any thread, so that its commits are fenced too. It has
     * transactions of its own. The job must wait for it: once the job has ended, the task's writes throw
     * {@link IllegalStateException}. Outside a job, this returns the task itself.
     *
     * <pre>{@code
     * executor.submit(CurrentJob.carry(() -> invoices.send(id))).get();
     * }</pre>
     */
    @CheckReturnValue
    public static Runnable carry(Runnable task) {
        Objects.requireNonNull(task);
        Optional<RunningJob> job = ThreadScope.currentJob();
        if (job.isEmpty()) {
            return task;
        }
        return () -> {
            ThreadScope scope = ThreadScope.inJob(job.get());
            try (scope) {
                task.run();
            }
        };
    }

    /** As {@link #carry(Runnable)}, for a task with a result. */
    @CheckReturnValue
    public static <T extends @Nullable Object> Callable<T> carry(Callable<T> task) {
        Objects.requireNonNull(task);
        Optional<RunningJob> job = ThreadScope.currentJob();
        if (job.isEmpty()) {
            return task;
        }
        return () -> {
            ThreadScope scope = ThreadScope.inJob(job.get());
            try (scope) {
                return task.call();
            }
        };
    }

    /**
     * Runs a task on this thread without the fence, so that a job can record a failure after it has lost its lease. The
     * task must use a transaction of its own, because one that is already open stays fenced. Guards refuse its writes
     * to fenced tables.
     */
    public static void runUnfenced(Runnable task) {
        // A lost lease interrupts the thread, and pools lend no connection to an interrupted thread.
        boolean wasInterrupted = Thread.interrupted();
        ThreadScope scope = ThreadScope.detached();
        try (scope) {
            task.run();
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
