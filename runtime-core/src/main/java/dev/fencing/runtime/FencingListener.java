package dev.fencing.runtime;

import java.time.Duration;

/**
 * Receives events about claims and writes, for metrics and logging. Methods may be called on any thread and should
 * return quickly. Their exceptions are logged and ignored.
 */
public interface FencingListener {

    /** A job was claimed. */
    default void claimed(FencingToken token) {}

    /** A lease was extended. */
    default void renewed(FencingToken token) {}

    /** The job table rejected an operation because the claim was lost. */
    default void refused(Acknowledgement answer) {}

    /** A fenced table rejected a write. */
    default void fencedOut(WriteOutcome.FencedOut outcome) {}

    /** An execution was cancelled. */
    default void cancelled(ExecutionCancelledException reason) {}

    /**
     * This process was paused for longer than the lease of a job that it runs.
     *
     * @param pause the length of the pause, by the monotonic clock
     */
    default void paused(Duration pause) {}

    /** The database session of an expired claim was ended, to free its locks. */
    default void sessionEnded(BlockingSession session) {}

    /** A database session that may block a job's new holder could not be ended. */
    default void takeoverBlocked(BlockingSession session) {}

    /** A {@code @FencedJob} method was found. It may not have run yet. */
    default void declared(String job) {}

    /** A job has taken its named lease and begins to run. {@link #ran} follows, with a duration that is not zero. */
    default void started(String job) {}

    /** A call of a job under a named lease has ended. */
    default void ran(JobRun run) {}

    /** An unfinished run of a job has been given up. Usually one instance reports that for all. */
    default void gaveUp(String job) {}
}
