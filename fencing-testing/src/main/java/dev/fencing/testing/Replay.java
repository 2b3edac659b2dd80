package dev.fencing.testing;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Plays one {@link Round}: undisturbed, or with worker A paused while others take its job. */
final class Replay {

    enum Outcome {
        /** A has lost its job, and has changed nothing since. */
        TAKEN,
        BLOCKED,
        NOTHING_TO_TAKE
    }

    /** The steps of the undisturbed worker, and how many of them it has taken when its claim has committed. */
    record Path(List<Step> steps, int claim, int changesOfJob, List<String> tables) {}

    private static final long LINGER_MILLIS = 250;

    private final Round round;
    private final Scenario scenario;
    private final Table jobs;
    private final Lease lease;
    private final Story story = new Story();

    Replay(Round round, Scenario scenario, Table jobs, Lease lease) {
        this.round = round;
        this.scenario = scenario;
        this.jobs = jobs;
        this.lease = lease;
    }

    Story story() {
        return story;
    }

    Path undisturbed() throws SQLException {
        round.compareAllTables();
        Actor a = round.add("A", scenario.worker(), any -> false);
        round.run(a);
        round.linger(LINGER_MILLIS);
        tell(a);
        if (a.failure != null && (!scenario.mayRunAgain() || claimOf(a).isEmpty())) {
            throw new Inconclusive(
                    "The undisturbed worker fails with " + a.failure
                            + ". If this tests its failure path, add mayRunAgain()." + story,
                    a.failure);
        }
        Actor.Commit claim = claimOf(a)
                .orElseThrow(() -> new Inconclusive("The undisturbed worker commits no claim that sets "
                        + lease.column()
                        + ". The job must be due, and its claim must commit a lease before the work begins." + story));
        if (a.commits.indexOf(claim) == a.commits.size() - 1) {
            throw new Inconclusive(
                    "The undisturbed worker commits nothing after its claim, so its job never finishes. Its round must include the work."
                            + story,
                    a.failure);
        } else if (!scenario.mayRunAgain() && disturb(Schedule.B_CLAIMS) != Outcome.NOTHING_TO_TAKE) {
            throw new Inconclusive(
                    "The undisturbed worker does not finish its job, which can be claimed again. If that is intended, add mayRunAgain()."
                            + story);
        }
        return new Path(
                List.copyOf(a.steps), claim.stepsSoFar(), changesFromClaim(a, claim::equals), tablesOf(a.commits));
    }

    /** A stale write cannot be seen if an earlier round has left the same values. */
    void requireSameTables(Path path) throws SQLException {
        round.compareAllTables();
        Actor a = round.add("A", scenario.worker(), any -> false);
        round.run(a);
        for (String table : path.tables()) {
            if (!tablesOf(a.commits).contains(table)) {
                throw new Inconclusive(
                        "The worker has changed " + table
                                + " at first, but no longer does, so a stale write there would not show. Let enqueue(…) reset that table.");
            }
        }
    }

    /** Runs A up to one of its steps. */
    Actor pause(Path path, int point) throws SQLException {
        Actor a = round.add("A", scenario.worker(), actor -> actor.steps.size() == point);
        round.run(a);
        List<Step> steps =
                Stream.concat(a.steps.stream(), a.pausedBefore().stream()).toList();
        for (int i = 0; i <= point; i++) {
            if (i == steps.size() || !steps.get(i).repeats(path.steps().get(i))) {
                throw new Inconclusive(
                        "The worker does not repeat step " + (i + 1)
                                + ". Let enqueue(…) reset the data, stubs and caches that it reads." + "\n  at first: "
                                + path.steps().get(i).brief() + "\n  now:      "
                                + (i == steps.size()
                                        ? "no further step"
                                        : steps.get(i).brief()),
                        a.failure);
            }
        }
        tell(a);
        story.add(
                "A", "pauses before step " + (point + 1) + " of " + path.steps().size() + ": ", steps.get(point));
        return a;
    }

    /** Takes the job from the paused worker, and resumes it. Throws if it then changes a row. */
    Outcome takeFrom(Actor a, Schedule schedule, List<Session> ended) throws SQLException {
        for (Session session : ended) {
            session.end();
            story.add("", "the database ends a session of A");
        }
        Outcome outcome = disturb(schedule);
        if (outcome != Outcome.TAKEN) {
            return outcome;
        }
        int earlier = a.commits.size();
        round.compareAllTables();
        story.add("A", "resumes");
        boolean hasEnded = round.resume(a);
        List<Actor.Commit> stale = a.commits.subList(earlier, a.commits.size());
        if (!stale.isEmpty()) {
            story.addStale(stale.get(0));
            story.add(
                    "A",
                    "COMMITS",
                    stale.stream()
                            .skip(1)
                            .flatMap(each -> each.changes().stream())
                            .toList());
            String tables = String.join(", ", tablesOf(stale)).replaceFirst("(.*),", "$1 and");
            throw new AssertionError("Worker A changed " + tables + " after it had lost job " + round.job() + " of "
                    + jobs.name() + (schedule.cancels() ? " to a cancel." : " to worker B.") + story);
        } else if (!hasEnded) {
            throw new Inconclusive(
                    "A waits for a lock that B has kept since before its claim. Let B end that transaction first."
                            + story);
        }
        return outcome;
    }

    /** Whether the reaper changes a job that has just been claimed, or whose lease is far in the future. */
    boolean reapsHeldJob(Path path, boolean isFarAhead) throws SQLException {
        pause(path, path.claim());
        if (lease.isLocked()) {
            return false;
        } else if (isFarAhead) {
            lease.extend();
        }
        return play(round.add("reaper", scenario.reaper().orElseThrow(), any -> false), this::hasChangedJob)
                == Outcome.TAKEN;
    }

    private Outcome disturb(Schedule schedule) throws SQLException {
        if (!schedule.equals(Schedule.CANCEL)) {
            if (!lease.expire()) {
                return Outcome.BLOCKED;
            }
            story.add("", "the lease expires");
        }
        if (schedule.cancels()) {
            return play(round.add("operator", scenario.cancel().orElseThrow(), any -> false), this::hasChangedJob);
        }
        if (scenario.reaper().isPresent()) {
            Actor reaper = round.add("reaper", scenario.reaper().get(), any -> false);
            if (play(reaper, any -> true) == Outcome.BLOCKED) {
                return Outcome.BLOCKED;
            }
            lease.skipBackOff();
        }
        // B pauses before the step after its claim, so that it first changes any memory that it shares with A.
        Predicate<Actor> hasClaimed = b -> b.commits.stream().anyMatch(this::renewsLease);
        return play(
                round.add(
                        "B",
                        scenario.successor(),
                        b -> changesFromClaim(b, this::renewsLease) >= schedule.changesOfB()),
                hasClaimed);
    }

    private Outcome play(Actor actor, Predicate<Actor> hasTaken) throws SQLException {
        if (!round.run(actor)) {
            return Outcome.BLOCKED;
        }
        tell(actor);
        if (actor.failure != null) {
            story.add(actor.name, "fails with " + actor.failure);
        }
        return hasTaken.test(actor) ? Outcome.TAKEN : Outcome.NOTHING_TO_TAKE;
    }

    private void tell(Actor actor) {
        Optional<Actor.Commit> claim = claimOf(actor).filter(any -> actor.name.equals("A") || actor.name.equals("B"));
        claim.ifPresent(each -> story.add(actor.name, "claims", each.changes()));
        story.add(
                actor.name,
                "changes",
                actor.commits.stream()
                        .skip(claim.map(each -> actor.commits.indexOf(each) + 1).orElse(0))
                        .flatMap(each -> each.changes().stream())
                        .toList());
    }

    /** In a column of whole seconds, the first claim may store the time that the new job has already. */
    private Optional<Actor.Commit> claimOf(Actor actor) {
        return actor.commits.stream()
                .filter(each -> withLease(each).findAny().isPresent())
                .findFirst();
    }

    private boolean renewsLease(Actor.Commit commit) {
        return withLease(commit).anyMatch(each -> each.columns().contains(lease.column()));
    }

    private int changesFromClaim(Actor actor, Predicate<Actor.Commit> isClaim) {
        return (int) actor.commits.stream()
                .dropWhile(isClaim.negate())
                .filter(this::changesJob)
                .count();
    }

    private boolean hasChangedJob(Actor actor) {
        return actor.commits.stream().anyMatch(this::changesJob);
    }

    private boolean changesJob(Actor.Commit commit) {
        return commit.changes().stream()
                .anyMatch(each -> each.table().equals(jobs) && each.key().equals(round.job()));
    }

    private Stream<Change> withLease(Actor.Commit commit) {
        return commit.changes().stream()
                .filter(each -> each.table().equals(jobs)
                        && each.key().equals(round.job())
                        && each.after()
                                .filter(row -> row.containsKey(lease.column()))
                                .isPresent());
    }

    private static List<String> tablesOf(List<Actor.Commit> commits) {
        return commits.stream()
                .flatMap(each -> each.changes().stream())
                .map(each -> each.table().name())
                .distinct()
                .toList();
    }
}
