package dev.fencing.runtime;

import org.jspecify.annotations.NonNull;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

/**
 * The work of one job.
 *
 * @param <R> the result type; a handler without a result returns {@code null}
 */
@FunctionalInterface
// Outside its JSpecify mode, NullAway ignores the bound of R, and would refuse "return null".
@NullUnmarked
public interface ExecutionHandler<R extends @Nullable Object> {

    /**
     * Does the work. On cancellation the thread is interrupted, and {@link LeaseKeeper#run} throws the reason for the
     * cancellation regardless of what this method throws.
     *
     * @throws Exception if the work failed; the job stays claimed, and the caller may release it
     */
    R handle(@NonNull Execution execution) throws Exception;
}
