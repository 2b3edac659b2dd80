package dev.fencing.testing;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One job, from its set-up to its removal. Only one {@link Actor} runs at a time, so each committed change has one
 * author.
 */
final class Round implements AutoCloseable {

    private static final long POLL_MILLIS = 10;

    private final Watcher watcher;
    private final Observer observer;
    private final Scenario scenario;
    private final Thread test = Thread.currentThread();
    private final List<Actor> actors = new ArrayList<>();
    private final Journal journal;
    private final Consumer<Optional<String>> whyJobStays;

    /** Stands for the test's thread, and is never started. */
    private final Actor setUp;

    private volatile boolean isAborted;
    private boolean isEnqueuing;
    private boolean isClosed;

    Round(Watcher watcher, Observer observer, Scenario scenario, Consumer<Optional<String>> whyJobStays) {
        this.watcher = watcher;
        this.observer = observer;
        this.scenario = scenario;
        this.whyJobStays = whyJobStays;
        this.journal = new Journal(observer, scenario);
        this.setUp = new Actor("set-up", this, scenario.enqueue(), any -> false);
    }

    /**
     * Runs the set-up. Unless that leaves exactly one job, the database may not be meant for tests, and no worker runs.
     */
    void enqueue(Optional<String> whyLastJobStays) {
        journal.requireNoChange();
        Set<String> earlier = observer.jobRows().keySet();
        Optional<String> leftOver = whyLastJobStays.map(why -> "The job of the last replay stays in " + scenario.table()
                + ", because " + why + ". Remove what that replay has left, and add undoing().");
        watcher.show(this);
        isEnqueuing = true;
        try {
            scenario.enqueue().run();
        } catch (Exception e) {
            throw new Inconclusive(
                    leftOver.orElse("The set-up has failed"
                            + (scenario.undoes()
                                    ? ": "
                                    : ". It runs before each replay, so add undoing() if it cannot run twice: ")
                            + e),
                    e);
        } finally {
            isEnqueuing = false;
        }
        synchronized (this) {
            journal.expectNoChange();
            Set<String> jobs = observer.jobRows().keySet();
            if (setUp.sessions.isEmpty() || (jobs.size() == 1 && !scenario.undoes())) {
                journal.adoptOnlyNewJob(earlier);
            }
            journal.throwProblem();
            if (setUp.sessions.stream().anyMatch(Session::hasTransaction) || jobs.isEmpty()) {
                throw new Inconclusive("The set-up has committed no job in " + scenario.table()
                        + ". If the test runs in a transaction, as with @Transactional or @DataJpaTest, switch that off."
                        + " If the claim inserts its own row, enqueue one whose lease has expired.");
            } else if (jobs.size() > 1) {
                throw new Inconclusive(leftOver.orElse("The set-up must leave exactly one row in " + scenario.table()
                        + ", but has left " + jobs.size() + ". The table had " + earlier.size()
                        + " before. Use a database for tests, in which that table is empty."));
            }
            journal.begin(jobs.iterator().next());
        }
    }

    /** The test's thread may use it while all actors are at rest. */
    Journal journal() {
        return journal;
    }

    boolean isAborted() {
        return isAborted;
    }

    synchronized Actor add(String name, Takeover.Action action, Predicate<Actor> pauses) {
        Actor actor = new Actor(name, this, action, pauses);
        actors.add(actor);
        return actor;
    }

    /**
     * Runs an actor until it has ended or paused. Returns false if the database says that it waits for the lock of
     * another one.
     */
    synchronized boolean run(Actor actor) throws SQLException {
        boolean mayBeBlocked = actors.stream()
                .filter(each -> !each.equals(actor))
                .flatMap(each -> each.sessions.stream())
                .anyMatch(Session::hasTransaction);
        long waiting = mayBeBlocked ? observer.waitingSessions() : 0;
        long start = System.nanoTime();
        while (!actor.isAtRest()) {
            actor.advance();
            sleep(POLL_MILLIS);
            if (mayBeBlocked && actor.callsInFlight > 0 && observer.waitingSessions() > waiting) {
                return false;
            } else if (isOverdue(start) && !actor.isAtRest()) {
                isAborted = true;
                throw new Inconclusive("The round of " + actor.name + " has not ended within "
                        + scenario.timeout().toMillis() + " ms. Pass one round, and not a loop."
                        + " If workers share a lock in memory, add successor(…). The pool needs room for two workers and the test. If the work is slow, add timeout(…)."
                        + actor.whereabouts());
            }
        }
        journal.requireNoChange();
        return true;
    }

    synchronized boolean resume(Actor actor) throws SQLException {
        actor.resume();
        return run(actor);
    }

    /** Gives a thread that the test does not know the time to show itself. */
    synchronized void linger(long millis) {
        sleep(millis);
        journal.requireNoChange();
    }

    @Nullable
    Object intercept(Session session, Step step, JdbcProxy.Call call) throws Throwable {
        Actor actor = Thread.currentThread().equals(test) && isEnqueuing
                ? setUp
                : Actor.current().filter(each -> each.round.equals(this)).orElse(null);

        if (actor == null) {
            ofOtherThread(step);
            return session.send(step, call);
        }
        // Any other statement may commit, as DDL does on MySQL.
        boolean mayCommit =
                step.kind() != Step.Kind.QUERY || session.connection().getAutoCommit();
        before(actor, session, step, mayCommit);
        Object result = null;
        boolean hasSucceeded = false;
        try {
            result = session.send(step, call);
            hasSucceeded = true;
            return result;
        } finally {
            synchronized (this) {
                actor.callsInFlight--;
                if (session.reportsRows(step, result)
                        && !step.fetchesKeys()
                        && step.sender() == Step.Sender.APPLICATION) {
                    session.writes.add(step);
                }
                if (mayCommit && !isClosed) {
                    after(actor, session, hasSucceeded && step.kind() != Step.Kind.END);
                }
            }
        }
    }

    /** Lets all actors end, or else stops them, leaves no transaction open, and cleans up. */
    @Override
    public synchronized void close() throws SQLException {
        boolean isInterrupted = Thread.interrupted();
        try {
            isAborted |= isInterrupted;
            finish();
            whyJobStays.accept(journal.cleanUp());
        } finally {
            isClosed = true;
            isAborted = true;
            if (isInterrupted) {
                test.interrupt();
            }
        }
        journal.throwProblem();
    }

    /** The last steps of the actors overlap, and are not judged. */
    private void finish() throws SQLException {
        actors.forEach(Actor::resume);
        if (!isAborted && !haveEnded()) {
            journal.note(new Inconclusive("A worker has not ended after it was resumed."
                    + actors.stream().map(Actor::whereabouts).collect(Collectors.joining())));
            isAborted = true;
        }
        if (isAborted) {
            for (Actor actor : actors) {
                actor.interrupt();
                for (Session session : actor.callsInFlight > 0 ? actor.sessions : Set.<Session>of()) {
                    session.cancelStatement();
                }
            }
            haveEnded();
        }
        for (Actor actor : actors) {
            for (Session session : actor.sessions) {
                session.release();
            }
        }
    }

    private boolean haveEnded() {
        long start = System.nanoTime();
        while (!actors.stream().allMatch(Actor::hasEnded) && !isOverdue(start)) {
            actors.forEach(Actor::advance);
            sleep(POLL_MILLIS);
        }
        return actors.stream().allMatch(Actor::hasEnded);
    }

    private synchronized void ofOtherThread(Step step) {
        if (!actors.isEmpty() && !isClosed && !Thread.currentThread().equals(test)) {
            journal.noteOtherWriter(
                    new Inconclusive("The thread " + Thread.currentThread().getName()
                            + " belongs to no worker, but has run: " + step.brief()
                            + "\nIf a worker has started it, keep its executor in an instance field of a bean, or wrap that with follow(…). Otherwise, switch it off for this test.\n  "
                            + String.join("\n  ", step.frames())));
        }
    }

    private synchronized void before(Actor actor, Session session, Step step, boolean mayCommit) throws SQLException {
        stopIfAborted(step);
        if (actor.sessions.add(session) && !actor.equals(setUp) && !observer.sees(session.connection())) {
            journal.note(new Inconclusive(
                    "The worker uses a second database, or another URL, whose tables are not compared: " + step.brief()
                            + ". Replace that part with a stub."));
        }
        boolean isOfKeys = step.isStatement()
                ? step.fetchesKeys()
                : !session.open.isEmpty() && session.open.stream().allMatch(Step::fetchesKeys);
        actor.hasReadSequence |= isOfKeys && step.sender() == Step.Sender.APPLICATION;
        if (step.kind() != Step.Kind.END && !isOfKeys && step.sender() == Step.Sender.APPLICATION) {
            actor.reach(session, step);
        }
        stopIfAborted(step);
        if (step.isStatement()) {
            journal.expect(step, session);
        }
        if (mayCommit && !isClosed && actors.stream().allMatch(each -> each.callsInFlight == 0)) {
            journal.expectNoChange();
        }
        session.open.add(step);
        actor.callsInFlight++;
    }

    /** An error also ends a loop that catches every exception. */
    private void stopIfAborted(Step step) {
        if (isAborted && step.kind() != Step.Kind.END) {
            throw new Inconclusive("The takeover test has stopped this worker.");
        }
    }

    private void after(Actor actor, Session session, boolean keepsWrites) {
        List<Change> changes = journal.changesBy(Stream.concat(Stream.of(setUp), actors.stream())
                .flatMap(each -> each.sessions.stream())
                .flatMap(each -> each.open.stream())
                .toList());
        if (!changes.isEmpty()) {
            actor.commits.add(new Actor.Commit(List.copyOf(session.open), changes, actor.steps.size()));
        }
        if (!session.hasTransaction()) {
            if (keepsWrites) {
                session.writes.stream()
                        .filter(each -> journal.isInvisible(each, changes))
                        .forEach(actor.invisible::add);
                session.writes.stream().filter(journal::writesIgnored).forEach(actor.ignoredWrites::add);
            }
            session.open.clear();
            session.writes.clear();
        }
    }

    private boolean isOverdue(long start) {
        return Duration.ofNanos(System.nanoTime() - start).compareTo(scenario.timeout()) > 0;
    }

    @SuppressWarnings("WaitNotInLoop") // The callers test their own conditions.
    private void sleep(long millis) {
        try {
            wait(millis);
        } catch (InterruptedException e) {
            test.interrupt();
            throw new Inconclusive("The test was interrupted.", e);
        }
    }
}
