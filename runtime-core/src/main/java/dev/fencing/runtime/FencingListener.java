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
     * A process pause delayed a renewal.
     *
     * @param pause the length of the pause, by the monotonic clock
     */
    default void paused(Duration pause) {}
}
