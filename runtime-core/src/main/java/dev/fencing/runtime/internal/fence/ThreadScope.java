package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.FencingToken;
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
     * @param isInJob whether job code is running; its commits are fenced only if {@code isFenced}
     * @param jobs the jobs that enclose this code, outermost first
     * @param nonJobScopes listed one by one, because a scope that lasts until the end of a transaction need not be
     *     nested within the others
     */
    private record State(boolean isInJob, boolean isFenced, List<RunningJob> jobs, List<Runnable> nonJobScopes) {
        static final State NONE = new State(false, false, List.of(), List.of());

        State with(List<Runnable> scopes) {
            return new State(isInJob, isFenced, jobs, scopes);
        }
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
            try (scope) {
                job.end();
            }
        });
    }

    /**
     * Marks job code whose commits are not fenced. Guards refuse its writes, even those of a non-job writer. A job that
     * it starts is still enclosed by the current ones.
     */
    public static ThreadScope unfenced() {
        return enter(false, state().jobs());
    }

    /** As {@link #unfenced}, but a job that it starts has only its own lease. */
    public static ThreadScope detached() {
        return enter(false, List.of());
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

    /** Makes this thread work for a job that is running, and for the jobs that enclose it. */
    public static ThreadScope inJob(RunningJob job) {
        boolean isEntered = state().jobs().contains(job);
        ThreadScope scope = enter(true, job.withEnclosing());
        return new ThreadScope(() -> {
            scope.close();
            if (!isEntered) {
                job.sessions().leave();
            }
        });
    }

    public static Optional<RunningJob> currentJob() {
        List<RunningJob> jobs = fencingJobs();
        return jobs.isEmpty() ? Optional.empty() : Optional.of(jobs.get(jobs.size() - 1));
    }

    /** Returns the jobs whose claims a commit on this thread must check, outermost first. */
    static List<RunningJob> fencingJobs() {
        State state = state();
        return state.isFenced() ? state.jobs() : List.of();
    }

    /** Returns the other jobs that enclose what this thread now begins under a claim. */
    static List<RunningJob> enclosing(FencingToken token) {
        return state().jobs().stream().filter(job -> !job.token().equals(token)).toList();
    }

    public static boolean isNonJobWriter() {
        State state = state();
        return !state.isInJob() && !state.nonJobScopes().isEmpty();
    }

    static void beforeNonJobWrite() {
        List<Runnable> scopes = state().nonJobScopes();
        scopes.get(scopes.size() - 1).run();
    }

    private static ThreadScope enter(boolean isFenced, List<RunningJob> jobs) {
        State outer = state();
        set(new State(true, isFenced, jobs, outer.nonJobScopes()));
        return new ThreadScope(() -> set(outer.with(state().nonJobScopes())));
    }

    private static void changeNonJobScopes(UnaryOperator<List<Runnable>> change) {
        State state = state();
        set(state.with(change.apply(new ArrayList<>(state.nonJobScopes()))));
    }

    private static State state() {
        State state = STATE.get();
        return state == null ? State.NONE : state;
    }

    private static void set(State state) {
        STATE.set(state.equals(State.NONE) ? null : state);
    }
}
