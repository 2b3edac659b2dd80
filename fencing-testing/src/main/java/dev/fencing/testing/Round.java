package dev.fencing.testing;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
    private final Set<Session> ofSetUp = new HashSet<>();
    private String job = "";
    private boolean removesJobs;
    private boolean comparesAll;
    private boolean isAborted;

    /** What another thread has noticed. The application might swallow it if that thread threw it. */
    private @Nullable Inconclusive problem;

    Round(Watcher watcher, Observer observer, Scenario scenario) {
        this.watcher = watcher;
        this.observer = observer;
        this.scenario = scenario;
    }

    /**
     * Runs the set-up. Unless that leaves exactly one job, the database may not be meant for tests, and nothing is
     * changed.
     */
    void enqueue() throws SQLException {
        Set<String> earlier = observer.jobKeys();
        watcher.show(this);
        try {
            scenario.enqueue().run();
        } catch (Exception e) {
            throw new Inconclusive(
                    "The set-up has failed. It runs before each replay, so it must also work after an earlier job: "
                            + e,
                    e);
        }
        synchronized (this) {
            Set<String> jobs = observer.jobKeys();
            if (ofSetUp.stream().anyMatch(Session::hasTransaction) || jobs.isEmpty()) {
                throw new Inconclusive("The set-up has committed no job in " + scenario.table()
                        + ". If the test runs in a transaction, as with @Transactional or @DataJpaTest, switch that off."
                        + " If the claim inserts its own row, enqueue one whose lease has expired.");
            } else if (jobs.size() > 1) {
                throw new Inconclusive(
                        "The set-up must leave exactly one row in " + scenario.table() + ", but has left " + jobs.size()
                                + ". Use a database for tests, and empty that table in enqueue(…).");
            }
            job = jobs.iterator().next();
            removesJobs = !earlier.contains(job);
            observer.changes(false);
        }
    }

    String job() {
        return job;
    }

    /** From now on, compares all tables around each step. Before, the job table is enough to see who claims. */
    synchronized void compareAllTables() throws SQLException {
        requireNoChange();
        comparesAll = true;
        observer.changes(true);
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
                .flatMap(each -> each.sessions.keySet().stream())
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
        requireNoChange();
        return true;
    }

    synchronized boolean resume(Actor actor) throws SQLException {
        actor.resume();
        return run(actor);
    }

    /** Gives a thread that the test does not know the time to show itself. */
    synchronized void linger(long millis) {
        sleep(millis);
        requireNoChange();
    }

    @Nullable
    Object intercept(Session session, Step step, JdbcProxy.Call call) throws Throwable {
        Actor actor = Actor.current().filter(each -> each.round.equals(this)).orElse(null);
        if (actor == null) {
            ofOtherThread(session, step);
            return session.send(step, call);
        }
        before(actor, session, step);
        try {
            return session.send(step, call);
        } finally {
            after(actor, session);
        }
    }

    /** Lets all actors end, or else stops them, and leaves no transaction open. */
    @Override
    public synchronized void close() throws SQLException {
        boolean isInterrupted = Thread.interrupted();
        try {
            // Their last steps overlap, and are not judged.
            job = "";
            isAborted |= isInterrupted;
            finish();
        } finally {
            watcher.show(null);
            if (isInterrupted) {
                test.interrupt();
            }
        }
        if (problem != null) {
            throw problem;
        }
    }

    private void finish() throws SQLException {
        actors.forEach(Actor::resume);
        List<Session> sessions = new ArrayList<>();
        if (isAborted || !haveEnded()) {
            note(
                    isAborted
                            ? null
                            : new Inconclusive("A worker has not ended after it was resumed."
                                    + actors.stream().map(Actor::whereabouts).collect(Collectors.joining())));
            isAborted = true;
            for (Actor actor : actors) {
                actor.interrupt();
                for (Session session : actor.callsInFlight > 0 ? actor.sessions.keySet() : Set.<Session>of()) {
                    session.cancelStatement();
                }
            }
            removesJobs &= haveEnded();
        }
        actors.forEach(each -> sessions.addAll(each.sessions.keySet()));
        for (Session session : sessions) {
            session.release();
        }
        try {
            if (removesJobs) {
                observer.execute("DELETE FROM " + observer.jobs().sql());
            }
        } catch (SQLException referenced) {
            // Then the next set-up must empty the table, and is told so if it does not.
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

    private synchronized void ofOtherThread(Session session, Step step) {
        if (Thread.currentThread().equals(test)) {
            ofSetUp.add(session);
        } else if (!actors.isEmpty()) {
            note(new Inconclusive("The thread " + Thread.currentThread().getName()
                    + " belongs to no worker, but has run: " + step.brief()
                    + "\nIf a worker has started it, declare its executor as a bean of an interface type, or wrap that with follow(…). Otherwise, switch it off for this test.\n  "
                    + String.join("\n  ", step.frames())));
        }
    }

    private synchronized void before(Actor actor, Session session, Step step) throws SQLException {
        if (!actor.sessions.containsKey(session) && !observer.sees(session.connection())) {
            note(new Inconclusive("The worker uses a second database, or another URL, whose tables are not compared: "
                    + step.brief() + ". Replace that part with a stub."));
        }
        List<Step> open = actor.sessions.computeIfAbsent(session, key -> new ArrayList<>());
        boolean isOfKeys = step.isStatement()
                ? step.fetchesKeys()
                : !open.isEmpty() && open.stream().allMatch(Step::fetchesKeys);
        if (step.kind() != Step.Kind.END && !isOfKeys) {
            actor.reach(session, step);
        }
        if (isAborted && step.kind() != Step.Kind.END) {
            throw new SQLException("The takeover test has stopped this worker.", "08003");
        } else if (comparesAll && actor.callsInFlight == 0) {
            noteUnwatchedChange();
        }
        open.add(step);
        actor.callsInFlight++;
    }

    private synchronized void after(Actor actor, Session session) {
        actor.callsInFlight--;
        List<Step> open = Objects.requireNonNull(actor.sessions.get(session));
        // A statement may also commit, as DDL does on MySQL.
        List<Change> changes = changes();
        if (!changes.isEmpty()) {
            actor.commits.add(new Actor.Commit(List.copyOf(open), changes, actor.steps.size()));
        }
        if (!session.hasTransaction()) {
            open.clear();
        }
    }

    private void requireNoChange() {
        noteUnwatchedChange();
        Inconclusive found = problem;
        if (found != null) {
            problem = null;
            throw found;
        }
    }

    private void noteUnwatchedChange() {
        List<Change> unwatched = changes();
        // Another application may have enqueued a job, which the test must not delete.
        removesJobs &= unwatched.stream()
                .noneMatch(each ->
                        each.table().equals(observer.jobs()) && !each.key().equals(job));
        unwatched.stream()
                .findFirst()
                .ifPresent(
                        change -> note(
                                new Inconclusive(
                                        "A connection that is not watched has changed " + change.describe()
                                                + ". Wrap each DataSource that is no bean with watch(…), and let no other test or application use this database.")));
    }

    private List<Change> changes() {
        try {
            return job.isEmpty() ? List.of() : observer.changes(comparesAll);
        } catch (SQLException e) {
            note(new Inconclusive(String.valueOf(e.getMessage()), e));
            return List.of();
        }
    }

    private void note(@Nullable Inconclusive found) {
        problem = problem == null ? found : problem;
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
