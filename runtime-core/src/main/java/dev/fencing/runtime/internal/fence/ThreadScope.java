package dev.fencing.runtime.internal.fence;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Says on whose behalf this thread writes, until the scope is closed on the same thread. */
public final class ThreadScope implements AutoCloseable {
    private static final ThreadLocal<@Nullable State> STATE = new ThreadLocal<>();

    /**
     * The open scopes of a thread.
     *
     * @param isInJob whether job code is running; its commits are fenced only if {@code job} is set
     * @param nonJobScopes listed one by one, because a scope that lasts until the end of a transaction need not be
     *     nested within the others
     */
    private record State(boolean isInJob, @Nullable RunningJob job, List<Runnable> nonJobScopes) {
        static final State NONE = new State(false, null, List.of());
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
        return nonJob(() -> {});
    }

    /**
     * As {@link #nonJob()}.
     *
     * @param beforeWrite runs before each statement or transaction that is declared, and may throw to refuse it. Only
     *     that of the scope that was opened last runs.
     */
    public static ThreadScope nonJob(Runnable beforeWrite) {
        changeNonJobScopes(scopes -> {
            scopes.add(beforeWrite);
            return scopes;
        });
        return new ThreadScope(() -> changeNonJobScopes(scopes -> {
            int last = scopes.lastIndexOf(beforeWrite);
            if (last >= 0) {
                scopes.remove(last);
            }
            return scopes;
        }));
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
        return !state.isInJob() && !state.nonJobScopes().isEmpty();
    }

    static void beforeNonJobWrite() {
        List<Runnable> scopes = state().nonJobScopes();
        scopes.get(scopes.size() - 1).run();
    }

    private static void changeNonJobScopes(UnaryOperator<List<Runnable>> change) {
        State state = state();
        set(new State(state.isInJob(), state.job(), change.apply(new ArrayList<>(state.nonJobScopes()))));
    }

    private static State state() {
        State state = STATE.get();
        return state == null ? State.NONE : state;
    }

    private static void set(State state) {
        STATE.set(state.equals(State.NONE) ? null : state);
    }
}
