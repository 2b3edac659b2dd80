package dev.fencing.runtime;

import dev.fencing.runtime.internal.fence.ThreadScope;

/**
 * For framework integrations: tells every {@link FencingDataSource} on whose behalf this thread writes, until the scope
 * is closed on the same thread. Applications use {@link FencingDataSource#runFenced} and {@link CurrentJob}.
 */
@CheckReturnValue
public final class WriteScope implements AutoCloseable {
    private final ThreadScope scope;

    private WriteScope(ThreadScope scope) {
        this.scope = scope;
    }

    /** Fences this thread's commits with the execution's claim. Tasks that are carried from it must end first. */
    public static WriteScope job(Execution execution) {
        return new WriteScope(ThreadScope.job(execution.newRunningJob()));
    }

    /** Marks job code whose commits are not fenced. Guards refuse its writes, even those of a non-job writer. */
    public static WriteScope unfenced() {
        return new WriteScope(ThreadScope.unfenced());
    }

    /** Declares this thread's writes as {@linkplain NonJobWrite non-job writes}. It has no effect on job code. */
    public static WriteScope nonJob() {
        return new WriteScope(ThreadScope.nonJob());
    }

    /** Returns whether this thread is running job code, fenced or not. */
    public static boolean isInJob() {
        return ThreadScope.isInJob();
    }

    @Override
    public void close() {
        scope.close();
    }
}
