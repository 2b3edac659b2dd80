package dev.fencing.runtime;

/**
 * The work of one job.
 *
 * @param <R> the result type
 */
@FunctionalInterface
public interface ExecutionHandler<R> {

    /**
     * Does the work. On cancellation the thread is interrupted, and {@link LeaseKeeper#run} throws the reason for the
     * cancellation regardless of what this method throws.
     *
     * @throws Exception if the work failed; the job stays claimed, and the caller may release it
     */
    R handle(Execution execution) throws Exception;
}
