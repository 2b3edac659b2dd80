package dev.fencing.runtime;

import dev.fencing.runtime.internal.fence.ThreadScope;

/**
 * Tells every {@link FencingDataSource} that this thread writes outside a job, until the scope is closed on the same
 * thread. Use it where a framework keeps the connection to itself, so that {@link NonJobWrite} cannot be used.
 */
@CheckReturnValue
public final class WriteScope implements AutoCloseable {
    private final ThreadScope scope;

    private WriteScope(ThreadScope scope) {
        this.scope = scope;
    }

    /** Declares this thread's writes as {@linkplain NonJobWrite non-job writes}. It has no effect on job code. */
    public static WriteScope nonJob() {
        return new WriteScope(ThreadScope.nonJob());
    }

    @Override
    public void close() {
        scope.close();
    }
}
