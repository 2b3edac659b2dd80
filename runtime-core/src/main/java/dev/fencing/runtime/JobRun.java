package dev.fencing.runtime;

import java.time.Duration;

/**
 * One call of a job under a named lease, as a {@link FencingListener} receives it.
 *
 * @param job the name as it is written in {@code @FencedJob}, or else that of the lease
 * @param duration how long the job ran; zero if it was skipped, or failed to take its lease
 */
public record JobRun(String job, Outcome outcome, Duration duration) {

    /** How a call has ended. */
    public enum Outcome {
        SUCCEEDED,
        /** The job has thrown, has failed, released or postponed its claim, or could not ask for its lease. */
        FAILED,
        /** The job has lost its lease. */
        CANCELLED,
        /** The answer to a commit was lost, and it may have taken effect. */
        UNKNOWN,
        /** The job did not run, because its name was taken. */
        SKIPPED
    }
}
