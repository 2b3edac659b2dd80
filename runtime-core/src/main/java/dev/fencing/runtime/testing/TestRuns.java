package dev.fencing.runtime.testing;

import dev.fencing.runtime.CurrentJob;
import dev.fencing.runtime.internal.job.CurrentRun;
import dev.fencing.runtime.internal.job.Run;
import java.time.Instant;

/**
 * Lets a test choose what {@link CurrentJob#firstStart} and {@link CurrentJob#attempt} return. It needs neither Spring
 * nor a database. Not for production code.
 *
 * <pre>{@code
 * TestRuns.asAttempt(2, Instant.parse("2030-01-31T23:59:00Z"), bonus::pay);
 * }</pre>
 */
public final class TestRuns {

    /** A call of a job. */
    @FunctionalInterface
    public interface Call<X extends Exception> {
        void run() throws X;
    }

    private TestRuns() {}

    /**
     * Calls a job on this thread, as the given attempt at a run that began at this time. The lease is taken as usual.
     *
     * @throws IllegalArgumentException if the attempt is less than 1
     */
    public static <X extends Exception> void asAttempt(int attempt, Instant firstStart, Call<X> job) throws X {
        if (attempt < 1) {
            throw new IllegalArgumentException("Attempts are counted from 1, not from " + attempt + ".");
        }
        CurrentRun.Scope scope =
                CurrentRun.assumed(new Run(firstStart, attempt)).enter();
        try (scope) {
            job.run();
        }
    }
}
