package dev.fencing.runtime.internal.job;

import dev.fencing.runtime.internal.jdbc.Failures;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The run that a thread works for, and whether a shutdown has stopped it. Thread-safe. */
public final class CurrentRun {

    /** Restores the thread's previous run. */
    public interface Scope extends AutoCloseable {
        @Override
        void close();
    }

    private static final ThreadLocal<@Nullable CurrentRun> OF_THREAD = new ThreadLocal<>();

    private final Run run;
    private final boolean stopsAtInterrupt;
    private final BooleanSupplier isShuttingDown;
    private volatile boolean isStopped;

    private CurrentRun(Run run, boolean stopsAtInterrupt, BooleanSupplier isShuttingDown) {
        this.run = run;
        this.stopsAtInterrupt = stopsAtInterrupt;
        this.isShuttingDown = isShuttingDown;
    }

    /** Outside a job, as in a unit test, the code is the first attempt at a run that begins now. */
    public static CurrentRun get() {
        return Optional.ofNullable(OF_THREAD.get())
                .orElseGet(() -> new CurrentRun(new Run(Instant.now(), 1), false, () -> false));
    }

    static CurrentRun of(Run run, JobSpec job, BooleanSupplier isShuttingDown) {
        return new CurrentRun(run, job.ifHeld().mode() == JobSpec.Mode.RESUME_LOST, isShuttingDown);
    }

    public Run run() {
        return run;
    }

    public Scope enter() {
        CurrentRun outer = OF_THREAD.get();
        OF_THREAD.set(this);
        return outer == null ? OF_THREAD::remove : () -> OF_THREAD.set(outer);
    }

    public void stopIfShuttingDown() {
        if (isShuttingDown.getAsBoolean()) {
            isStopped = true;
            throwIfStopped();
        }
    }

    /** Call it when the job's code has returned. It may have caught the exception or interrupt that stopped it. */
    public void throwIfStopped() {
        if (isStopped || (stopsAtInterrupt && isShuttingDown.getAsBoolean() && isInterrupted())) {
            isStopped = true;
            throw new CancellationException("The job has stopped early, because the application is shutting down.");
        }
    }

    /** Any other exception during a shutdown may be the job's own. */
    boolean isShutdown(Throwable failure) {
        return isStopped
                || (isShuttingDown.getAsBoolean()
                        && (isInterrupted()
                                || Failures.causes(failure).stream().anyMatch(InterruptedException.class::isInstance)));
    }

    private static boolean isInterrupted() {
        return Thread.currentThread().isInterrupted();
    }
}
