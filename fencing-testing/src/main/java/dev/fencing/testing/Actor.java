package dev.fencing.testing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A worker, reaper or operator, with the tasks that it starts. Each task gets a thread, so that none queues behind a
 * paused worker. They take turns, so that the steps repeat. The monitor of its {@link Round} guards all state.
 */
final class Actor implements Executor {

    /** The rows that a step has committed, and the steps of that transaction. */
    record Commit(List<Step> steps, List<Change> changes, int stepsSoFar) {}

    private static final ThreadLocal<@Nullable Actor> CURRENT = new ThreadLocal<>();

    final String name;
    final Round round;
    final List<Step> steps = new ArrayList<>();
    final List<Commit> commits = new ArrayList<>();

    final Set<Session> sessions = new LinkedHashSet<>();

    /** Its committed writes that have reported rows, and yet have changed no value. */
    final List<Step> invisible = new ArrayList<>();

    final List<Step> ignoredWrites = new ArrayList<>();
    final List<Throwable> allFailures = new ArrayList<>();
    int callsInFlight;
    boolean hasReadSequence;

    @Nullable
    Throwable failure;

    private final Deque<Takeover.Action> queued = new ArrayDeque<>();
    private final List<Thread> threads = new ArrayList<>();
    private Predicate<Actor> pauses;
    private @Nullable Step pausedBefore;
    private @Nullable Session pausedOn;

    Actor(String name, Round round, Takeover.Action action, Predicate<Actor> pauses) {
        this.name = name;
        this.round = round;
        this.pauses = pauses;
        queued.add(action);
    }

    static Optional<Actor> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    static List<Change> changesOf(List<Commit> commits) {
        return commits.stream().flatMap(each -> each.changes().stream()).toList();
    }

    @Override
    public void execute(Runnable task) {
        synchronized (round) {
            queued.add(task::run);
        }
    }

    /** Starts the next task if all others have ended, or wait for something. */
    void advance() {
        boolean isIdle = callsInFlight == 0
                && pausedBefore == null
                && threads.stream()
                        .map(Thread::getState)
                        .allMatch(each -> each == Thread.State.WAITING || each == Thread.State.TIMED_WAITING);
        if (isIdle && !queued.isEmpty()) {
            Takeover.Action task = queued.remove();
            Thread thread = new Thread(() -> run(task), "takeover-" + name);
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
    }

    boolean hasEnded() {
        return threads.isEmpty() && queued.isEmpty();
    }

    boolean isAtRest() {
        return hasEnded() || (pausedBefore != null && callsInFlight == 0 && pauses.test(this));
    }

    Optional<Step> pausedBefore() {
        return Optional.ofNullable(pausedBefore);
    }

    /** Returns the sessions that the database might end while it is paused. */
    List<Session> openSessions() {
        return sessions.stream()
                .filter(each -> each.hasTransaction() || each.equals(pausedOn))
                .toList();
    }

    /**
     * Waits if this is the step before which it pauses. The round resumes it however the test ends. A real pause
     * ignores interrupts too.
     */
    void reach(Session session, Step step) {
        boolean isInterrupted = false;
        if (pauses.test(this)) {
            pausedBefore = step;
            pausedOn = session;
            round.notifyAll();
        }
        while (pauses.test(this)) {
            try {
                round.wait();
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        pausedBefore = null;
        steps.add(step);
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    void resume() {
        pauses = any -> false;
        round.notifyAll();
    }

    void interrupt() {
        queued.clear();
        threads.forEach(Thread::interrupt);
    }

    /** Says what its threads are doing. */
    String whereabouts() {
        return threads.stream()
                .map(each ->
                        "\n  " + each.getState() + " " + String.join("\n    ", Step.framesOf(each.getStackTrace())))
                .collect(Collectors.joining());
    }

    private void run(Takeover.Action task) {
        CURRENT.set(this);
        Throwable thrown = null;
        try {
            task.run();
        } catch (Throwable e) {
            thrown = e;
        }
        synchronized (round) {
            failure = failure == null ? thrown : failure;
            Optional.ofNullable(thrown).ifPresent(allFailures::add);
            threads.remove(Thread.currentThread());
            round.notifyAll();
        }
    }
}
