package dev.fencing.testing;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Tries each {@link Schedule} before each step of the worker, and passes only if those replays have shown something.
 */
final class Verification {

    /** {@code sessions} counts those that A had open during its pause. */
    private record Result(Replay.Outcome outcome, int sessions, Story story) {}

    /** Parallel tests would see each other's changes, so they take turns. */
    private static final ReentrantLock TURN = new ReentrantLock(true);

    private static final long MINUTES_FOR_TURN = 10;

    private final Watcher watcher;
    private final Scenario scenario;
    private final Observer observer;
    private final Lease lease;
    private final Map<String, Integer> covered = new LinkedHashMap<>();
    private final Set<String> notCovered = new LinkedHashSet<>();
    private final LateWrites late = new LateWrites();

    /** These wait for the other replays, because a stale write says more. */
    private final List<Inconclusive> doubts = new ArrayList<>();

    private Optional<String> whyLastJobStays = Optional.empty();
    private boolean hasCancelledHeldJob;

    private Verification(Watcher watcher, Scenario scenario, Observer observer) {
        this.watcher = watcher;
        this.scenario = scenario;
        this.observer = observer;
        this.lease = new Lease(observer, scenario);
    }

    static String run(Watcher watcher, Scenario scenario) {
        try {
            if (!TURN.tryLock(MINUTES_FOR_TURN, TimeUnit.MINUTES)) {
                throw new Inconclusive("Other takeover tests have been running for " + MINUTES_FOR_TURN
                        + " minutes. Do not run them in parallel.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Inconclusive("The test was interrupted.", e);
        }
        Runnable resumeOthers = () -> {};
        try {
            resumeOthers = watcher.pausesOthers.get();
            try (Observer observer = Observer.open(watcher.sources(), scenario)) {
                return new Verification(watcher, scenario, observer).runOrExplain();
            }
        } catch (SQLException e) {
            throw new Inconclusive(String.valueOf(e.getMessage()), e);
        } finally {
            watcher.show(null);
            try {
                resumeOthers.run();
            } finally {
                TURN.unlock();
            }
        }
    }

    /** Adds to any failure what the test has left in the database. */
    private String runOrExplain() throws SQLException {
        try {
            return run();
        } catch (AssertionError failure) {
            String left = scenario.undoes() ? observer.changedTables(false) : "";
            String rest = (left.isEmpty() ? "" : "\n  These tables stay changed: " + left + ".") + ignoredChanges();
            throw rest.isEmpty() ? failure : new AssertionError(failure.getMessage() + rest, failure);
        }
    }

    private String ignoredChanges() {
        String tables = observer.changedTables(true);
        return tables.isEmpty() ? "" : "\n  Not covered: these ignored tables stay changed: " + tables + ".";
    }

    private String run() throws SQLException {
        Path first = undisturbed();
        for (String name : scenario.epochTables()) {
            if (observer.catalog().tables().stream().noneMatch(each -> each.isNamed(name) && !scenario.ignores(each))) {
                throw new Inconclusive("epochPredicate(…) names " + name
                        + ", which is ignored or does not exist. Pass the table's name in the database.");
            }
        }
        try {
            return verify(first);
        } catch (Inconclusive.OtherSteps different) {
            if (different.getSuppressed().length > 0) {
                // The clean-up has failed too, so no further round may run.
                throw different;
            }
            // The first round may have filled a cache.
            Path second = undisturbed();
            if (!second.writesLike(first)) {
                throw different;
            }
            return verify(second);
        }
    }

    private Path undisturbed() throws SQLException {
        covered.clear();
        notCovered.clear();
        doubts.clear();
        try (Round round = newRound()) {
            return begin(round).undisturbed();
        }
    }

    private String verify(Path path) throws SQLException {
        int steps = path.steps().size();
        // The usual fault comes first. The points before the claim show two workers that both claim.
        for (int point : IntStream.concat(IntStream.range(path.claim(), steps), IntStream.range(1, path.claim()))
                .toArray()) {
            for (Schedule schedule : Schedule.all(path.statesOfB())) {
                // Before its claim, A may rightly take a job that B has given back.
                boolean isMoot = schedule.equals(Schedule.B_FINISHES) && point < path.claim() && scenario.mayRunAgain();
                if (!isMoot && (!schedule.cancels() || scenario.cancel().isPresent())) {
                    tryAt(path, point, schedule);
                }
            }
            if (!doubts.isEmpty() && covered.isEmpty()) {
                break;
            }
        }
        if (!doubts.isEmpty()) {
            throw doubts.get(0);
        } else if (path.claim() == steps) {
            throw new Inconclusive(
                    "The worker sends no statement of its own after its claim. Its round must include the work.");
        }
        try (Round round = newRound()) {
            begin(round).requireSameTables(path);
        }
        late.requireOlderEpochs();
        if (scenario.cancel().isPresent() && !hasCancelledHeldJob) {
            throw new Inconclusive(
                    "The cancel has never changed the running job. Let it find the job of each replay, whose key may differ.");
        }
        // Code that frees a job whatever its lease says, such as an operator's retry, does so on purpose.
        if (scenario.reaper().isPresent()
                && scenario.expiry().isEmpty()
                && reapsHeldJob(path, false)
                && !reapsHeldJob(path, true)) {
            throw new Inconclusive(
                    "The reaper frees a job that has just been claimed, so a slow job never finishes. Let it wait for a timeout after "
                            + lease.column() + ".");
        }
        for (Table table : observer.seen().keySet()) {
            if (scenario.hasEpochPredicate(table) && !late.tables.contains(table)) {
                notCovered.add("the epoch predicate of " + table.name()
                        + " was never tried, because no stale write could commit there, as under @FencedJob.");
            }
        }
        String tried = scenario.epochTables().stream()
                .filter(name -> late.tables.stream().anyMatch(each -> each.isNamed(name)))
                .collect(Collectors.joining(", "));
        return "Takeover test passed: a worker of " + steps + " steps changed none of "
                + observer.seen().size()
                + " tables after "
                + covered.entrySet().stream()
                        .map(each -> each.getKey() + " (" + each.getValue() + " replays)")
                        .collect(Collectors.joining(", or "))
                + "." + (scenario.ignored().isEmpty() ? "" : " Ignored: " + String.join(", ", scenario.ignored()) + ".")
                + (tried.isEmpty() ? "" : " It could write " + tried + " until its successor had.")
                + " This covers one path for one job of " + scenario.table()
                + ", and no batch or effect outside the database."
                + path.describe(!scenario.ignored().isEmpty())
                + ignoredChanges()
                + notCovered.stream().map(each -> "\n  Not covered: " + each).collect(Collectors.joining());
    }

    private void tryAt(Path path, int point, Schedule schedule) throws SQLException {
        Result plain = replay(path, point, schedule, 0, 0);
        List<Result> all = new ArrayList<>(List.of(plain));
        if (schedule.equals(Schedule.B_CLAIMS) || plain.outcome() == Replay.Outcome.BLOCKED) {
            // A lock in one transaction does not protect the write in another, so each session is ended alone.
            for (int session = 0; session < plain.sessions(); session++) {
                all.add(replay(path, point, schedule, session, session + 1));
            }
            if (plain.sessions() > 1) {
                all.add(replay(path, point, schedule, 0, plain.sessions()));
            }
        }
        List<Replay.Outcome> outcomes = all.stream().map(Result::outcome).toList();
        int taken = Collections.frequency(outcomes, Replay.Outcome.TAKEN);
        if (all.stream().allMatch(each -> each.outcome() == Replay.Outcome.BLOCKED)) {
            throw new Inconclusive(
                    "The job stays locked although A's transactions were ended. Begin them with setAutoCommit(false), on a watched connection."
                            + plain.story());
        } else if (outcomes.contains(Replay.Outcome.SAME_NAME)) {
            covered.putIfAbsent(schedule.words(), 0);
            doubts.add(new Inconclusive(
                    "A has changed only the lease of B, whose claim stores the same values as its own, apart from times."
                            + " If each instance has its own name, as under ShedLock, add successor(…) with another name. Otherwise, the claim needs an epoch or ticket."
                            + all.get(outcomes.indexOf(Replay.Outcome.SAME_NAME))
                                    .story()));
        } else if (taken > 0) {
            covered.merge(schedule.words(), taken, Integer::sum);
            hasCancelledHeldJob |= schedule.cancels() && point == path.claim();
        } else if (outcomes.contains(Replay.Outcome.GIVEN_UP)) {
            covered.merge("the reaper had ended the job", 1, Integer::sum);
            notCovered.add(
                    "a second claim of the job that the reaper has ended. If a job can be retried, also test one with an attempt left.");
        } else if (schedule.equals(Schedule.B_CLAIMS) && (point == path.claim() || path.mayHoldJob(point))) {
            withoutTakeover(path, point, plain, outcomes.contains(Replay.Outcome.STILL_HELD));
        }
    }

    /** Nobody need take over a job that A has already finished, and is only tidying up. */
    private void withoutTakeover(Path path, int point, Result plain, boolean isStillHeld) throws SQLException {
        String step = "before step " + (point + 1);
        boolean hasWorkLeft = !path.changesAfter(point).stream().allMatch(path.ofJob()::isOfSameRow);
        if (point == path.claim()
                || (isStillHeld && hasWorkLeft)
                || replay(path, point, Schedule.ALL_TIMES_PASS, 0, plain.sessions())
                        .outcome()
                        .isLoss()) {
            doubts.add(new Inconclusive("No worker took the job over when its lease had expired " + step + ". "
                    + lease.advice() + plain.story()));
        } else {
            notCovered.add("no worker could take the job over " + step + ": "
                    + path.steps().get(point).brief());
        }
    }

    /** Ends a range of A's open sessions during its pause. */
    private Result replay(Path path, int point, Schedule schedule, int from, int to) throws SQLException {
        try (Round round = newRound()) {
            Replay replay = begin(round);
            Actor a = replay.pause(path, point);
            List<Session> open = a.openSessions();
            return new Result(
                    replay.takeFrom(
                            a, schedule, open.stream().limit(to).skip(from).toList(), path.mayHoldJob(point)),
                    open.size(),
                    replay.story());
        }
    }

    private boolean reapsHeldJob(Path path, boolean isFarAhead) throws SQLException {
        try (Round round = newRound()) {
            return begin(round).reapsHeldJob(path, isFarAhead);
        }
    }

    private Round newRound() {
        return new Round(watcher, observer, scenario, why -> whyLastJobStays = why);
    }

    private Replay begin(Round round) {
        round.enqueue(whyLastJobStays);
        return new Replay(round, scenario, observer.jobs(), lease, notCovered, late);
    }
}
