package dev.fencing.runtime;

import dev.fencing.runtime.internal.fence.RunningJob;
import dev.fencing.runtime.internal.fence.ThreadScope;
import dev.fencing.runtime.internal.job.CurrentRun;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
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
     * Returns when the current run of a job was first called, by the clock of the instance that called it. Every
     * attempt at the run gets the same value, in whole milliseconds, so take "today" and idempotency keys from it.
     * Outside a job with a named lease, as in a unit test, this returns the present time.
     */
    public static Instant firstStart() {
        return CurrentRun.get().run().firstStart();
    }

    /** Returns 1 unless the current run has been resumed, 2 if it has been resumed once, and so on. */
    public static int attempt() {
        return CurrentRun.get().run().attempt();
    }

    /**
     * Ends the current run if the application is shutting down. Call it between the steps of a long job. The run does
     * not count as done, even if the job catches the exception. If the job is one to be resumed, another instance
     * continues it without waiting for the lease. Outside a job with a named lease, this does nothing.
     *
     * <p>A run that the shutdown interrupts is treated in the same way. Do not use a flag of your own: a method that
     * returns counts as done, and one that throws its own exception counts as failed.
     *
     * @throws java.util.concurrent.CancellationException if the application is shutting down
     */
    public static void stopIfShuttingDown() {
        CurrentRun.get().stopIfShuttingDown();
    }

    /**
     * Returns a task that runs as part of the current job on any thread, so that its commits are fenced too. It has
     * transactions of its own. The job must wait for it: once the job has ended, the task's writes throw
     * {@link IllegalStateException}. Outside a job, this returns the task itself.
     *
     * <pre>{@code
     * executor.submit(CurrentJob.carry(() -> invoices.send(id))).get();
     * }</pre>
     *
     * <p>This method starts several tasks, and then waits for all of them:
     *
     * <pre>{@code
     * void raisePrices(ExecutorService executor, JdbcTemplate jdbc, List<Long> ids) throws Exception {
     *     List<Future<Integer>> tasks = new ArrayList<>();
     *     for (long id : ids) {
     *         tasks.add(executor.submit(CurrentJob.carry(
     *                 () -> jdbc.update("UPDATE offer SET price = list_price WHERE id = ?", id))));
     *     }
     *     for (Future<Integer> task : tasks) {
     *         task.get();
     *     }
     * }
     * }</pre>
     *
     * <p>A task cannot see the job's uncommitted changes, and has to wait for rows that the job has locked.
     *
     * <p>If a library submits the tasks, as Spring does for {@code @Async} methods, call
     * {@code executor.setTaskDecorator(CurrentJob::carry)}. The checks do not recognise such a decorator, and may still
     * report the writes of those tasks.
     */
    @CheckReturnValue
    public static Runnable carry(Runnable task) {
        Objects.requireNonNull(task);
        Optional<RunningJob> job = ThreadScope.currentJob();
        return job.isEmpty() ? task : inJob(job.get(), CurrentRun.get(), task);
    }

    /** As {@link #carry(Runnable)}, for a task with a result. */
    @CheckReturnValue
    public static <T extends @Nullable Object> Callable<T> carry(Callable<T> task) {
        Objects.requireNonNull(task);
        Optional<RunningJob> job = ThreadScope.currentJob();
        if (job.isEmpty()) {
            return task;
        }
        CurrentRun run = CurrentRun.get();
        return () -> {
            ThreadScope scope = ThreadScope.inJob(job.get());
            CurrentRun.Scope inRun = run.enter();
            try (scope;
                    inRun) {
                return task.call();
            }
        };
    }

    /**
     * Returns an executor that runs each task on another executor, as {@link #carry(Runnable)} would. It belongs to the
     * job that calls this method, whichever thread later gives it a task, so a Kotlin coroutine stays in the job after
     * it has been suspended. Outside a job, this returns the executor itself.
     */
    @CheckReturnValue
    public static Executor executor(Executor threads) {
        Objects.requireNonNull(threads);
        Optional<RunningJob> job = ThreadScope.currentJob();
        CurrentRun run = CurrentRun.get();
        return job.isEmpty() ? threads : task -> threads.execute(inJob(job.get(), run, Objects.requireNonNull(task)));
    }

    /**
     * Runs a task on this thread without the fence, so that a job can record a failure after it has lost its lease. The
     * task must use a transaction of its own, because one that is already open stays fenced. Guards refuse its writes
     * to fenced tables.
     *
     * <p>After recording the failure, rethrow the job's exception. Insert a new row, because an update could overwrite
     * the status that the successor has written. In a job with {@code transactions = ONE}, call a {@code REQUIRES_NEW}
     * method inside the task.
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

    private static Runnable inJob(RunningJob job, CurrentRun run, Runnable task) {
        return () -> {
            ThreadScope scope = ThreadScope.inJob(job);
            CurrentRun.Scope inRun = run.enter();
            try (scope;
                    inRun) {
                task.run();
            }
        };
    }
}
