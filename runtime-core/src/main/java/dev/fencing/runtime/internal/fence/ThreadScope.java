package dev.fencing.runtime.internal.fence;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Says on whose behalf this thread writes, until the scope is closed on the same thread. */
public final class ThreadScope implements AutoCloseable {
    private static final ThreadLocal<@Nullable State> STATE = new ThreadLocal<>();

    /**
     * The open scopes of a thread. Non-job scopes are counted, because one that lasts until the end of a transaction
     * need not be nested within the others.
     *
     * @param isInJob whether job code is running; its commits are fenced only if {@code job} is set
     */
    private record State(boolean isInJob, @Nullable RunningJob job, int nonJobScopes) {
        static final State NONE = new State(false, null, 0);
    }

    private final Runnable end;
    private boolean isClosed;

    private ThreadScope(Runnable end) {
        this.end = end;
    }

    /** Fences this thread's commits with the job's claim. Tasks that are carried from it must end first. */
    public static ThreadScope job(RunningJob job) {
        ThreadScope scope = inJob(job);
        return new ThreadScope(() -> {
            job.end();
            scope.close();
        });
    }

    /** Marks job code whose commits are not fenced. Guards refuse its writes, even those of a non-job writer. */
    public static ThreadScope unfenced() {
        return inJob(null);
    }

    /** Declares this thread's writes as non-job writes. It has no effect on job code. */
    public static ThreadScope nonJob() {
        countNonJobScopes(1);
        return new ThreadScope(() -> countNonJobScopes(-1));
    }

    /** Returns whether this thread is running job code, fenced or not. */
    public static boolean isInJob() {
        return state().isInJob();
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            end.run();
        }
    }

    public static ThreadScope inJob(@Nullable RunningJob job) {
        State outer = state();
        set(new State(true, job, outer.nonJobScopes()));
        return new ThreadScope(() -> set(new State(outer.isInJob(), outer.job(), state().nonJobScopes())));
    }

    public static boolean isOpen() {
        return STATE.get() != null;
    }

    public static Optional<RunningJob> currentJob() {
        return Optional.ofNullable(state().job());
    }

    public static boolean isNonJobWriter() {
        State state = state();
        return !state.isInJob() && state.nonJobScopes() > 0;
    }

    private static void countNonJobScopes(int change) {
        State state = state();
        set(new State(state.isInJob(), state.job(), state.nonJobScopes() + change));
    }

    private static State state() {
        State state = STATE.get();
        return state == null ? State.NONE : state;
    }

    private static void set(State state) {
        STATE.set(state.equals(State.NONE) ? null : state);
    }
}
