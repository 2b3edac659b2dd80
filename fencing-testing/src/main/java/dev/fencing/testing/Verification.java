package dev.fencing.testing;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    private boolean hasCancelledHeldJob;

    private Verification(Watcher watcher, Scenario scenario, Observer observer) throws SQLException {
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
        try (Observer observer = Observer.open(watcher.sources(), scenario)) {
            return new Verification(watcher, scenario, observer).run();
        } catch (SQLException e) {
            throw new Inconclusive(String.valueOf(e.getMessage()), e);
        } finally {
            TURN.unlock();
        }
    }

    private String run() throws SQLException {
        Replay.Path path;
        try (Round round = new Round(watcher, observer, scenario)) {
            path = begin(round).undisturbed();
        }
        int steps = path.steps().size();
        // The usual fault comes first. The points before the claim show two workers that both claim.
        for (int point : IntStream.concat(IntStream.range(path.claim(), steps), IntStream.range(1, path.claim()))
                .toArray()) {
            for (Schedule schedule : Schedule.all(path.changesOfJob())) {
                // Before its claim, A may rightly take a job that B has given back.
                boolean isMoot = schedule.equals(Schedule.B_FINISHES) && point < path.claim() && scenario.mayRunAgain();
                if (!isMoot && (!schedule.cancels() || scenario.cancel().isPresent())) {
                    tryAt(path, point, schedule);
                }
            }
        }
        try (Round round = new Round(watcher, observer, scenario)) {
            begin(round).requireSameTables(path);
        }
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
        return "Takeover test passed: a worker of " + steps + " steps changed none of " + observer.comparedTables()
                + " tables after "
                + covered.entrySet().stream()
                        .map(each -> each.getKey() + " (" + each.getValue() + " replays)")
                        .collect(Collectors.joining(", or "))
                + "." + (scenario.ignored().isEmpty() ? "" : " Ignored: " + String.join(", ", scenario.ignored()) + ".")
                + " This covers one path for one job of " + scenario.table()
                + ", and no batch or effect outside the database.";
    }

    private void tryAt(Replay.Path path, int point, Schedule schedule) throws SQLException {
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
        int taken = (int) all.stream()
                .filter(each -> each.outcome() == Replay.Outcome.TAKEN)
                .count();
        if (all.stream().allMatch(each -> each.outcome() == Replay.Outcome.BLOCKED)) {
            throw new Inconclusive(
                    "The job stays locked although A's transactions were ended. Begin them with setAutoCommit(false), on a watched connection."
                            + plain.story());
        } else if (taken > 0) {
            covered.merge(schedule.words(), taken, Integer::sum);
            hasCancelledHeldJob |= schedule.cancels() && point == path.claim();
        } else if (point == path.claim() && schedule.equals(Schedule.B_CLAIMS)) {
            throw new Inconclusive(
                    "No worker took the job over when its lease had expired. Add reaper(…) if other code frees it, or successor(…) if a worker keeps"
                            + " a flag in memory. Also make sure that " + lease.column()
                            + " is the lease, and that the job has an attempt left." + plain.story());
        }
    }

    /** Ends a range of A's open sessions during its pause. */
    private Result replay(Replay.Path path, int point, Schedule schedule, int from, int to) throws SQLException {
        try (Round round = new Round(watcher, observer, scenario)) {
            Replay replay = begin(round);
            Actor a = replay.pause(path, point);
            List<Session> open = a.openSessions();
            return new Result(
                    replay.takeFrom(
                            a, schedule, open.stream().limit(to).skip(from).toList()),
                    open.size(),
                    replay.story());
        }
    }

    private boolean reapsHeldJob(Replay.Path path, boolean isFarAhead) throws SQLException {
        try (Round round = new Round(watcher, observer, scenario)) {
            return begin(round).reapsHeldJob(path, isFarAhead);
        }
    }

    private Replay begin(Round round) throws SQLException {
        round.enqueue();
        return new Replay(round, scenario, observer.jobs(), lease);
    }
}
