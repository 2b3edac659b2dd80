package dev.fencing.testing;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Plays one {@link Round}: undisturbed, or with worker A paused while others take its job. */
final class Replay {

    enum Outcome {
        /** A has lost its job, and has changed nothing since. */
        TAKEN,
        /** The same, but the job was ended instead of being claimed again. */
        GIVEN_UP,
        /** A has changed only the lease of a claim that it cannot tell from its own. */
        SAME_NAME,
        BLOCKED,
        /** Nobody has taken the job, although it is still as A has claimed it. */
        STILL_HELD,
        NOTHING_TO_TAKE;

        boolean isLoss() {
            return this == TAKEN || this == GIVEN_UP || this == SAME_NAME;
        }
    }

    private static final long LINGER_MILLIS = 250;

    private final Round round;
    private final Scenario scenario;
    private final Table jobs;
    private final Lease lease;
    private final Journal journal;
    private final Story story;
    private final Set<String> notCovered;
    private final LateWrites late;
    private Optional<Actor> successor = Optional.empty();
    private Map<String, String> asExpired = Map.of();

    Replay(Round round, Scenario scenario, Table jobs, Lease lease, Set<String> notCovered, LateWrites late) {
        this.late = late;
        this.journal = round.journal();
        this.story = new Story(jobs);
        this.notCovered = notCovered;
        this.round = round;
        this.scenario = scenario;
        this.jobs = jobs;
        this.lease = lease;
    }

    Story story() {
        return story;
    }

    Path undisturbed() throws SQLException {
        journal.compareAllTables();
        Actor a = round.add("A", scenario.worker(), any -> false);
        round.run(a);
        round.linger(LINGER_MILLIS);
        tell(a);
        Change ofJob = journal.ofJob();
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
        noteInvisible(a);
        return new Path(
                List.copyOf(a.steps),
                List.copyOf(a.commits),
                claim.stepsSoFar(),
                changesFromClaim(a, claim::equals),
                ofJob,
                List.copyOf(a.allFailures));
    }

    /** A stale write cannot be seen if an earlier round has left the same values. */
    void requireSameTables(Path path) throws SQLException {
        journal.compareAllTables();
        Actor a = round.add("A", scenario.worker(), any -> false);
        round.run(a);
        noteSequence(a);
        for (String table : path.tables()) {
            if (!tablesOf(a.commits).contains(table)) {
                throw new Inconclusive(
                        "The worker has changed " + table
                                + " at first, but no longer does, so a stale write there would not show. Add undoing(), or let enqueue(…) reset that table.");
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
                throw new Inconclusive.OtherSteps(
                        "The worker does not repeat step " + (i + 1)
                                + (scenario.undoes() ? ". Let" : ". Add undoing(), or let")
                                + " enqueue(…) reset the data, stubs and caches that it reads." + "\n  at first: "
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
    Outcome takeFrom(Actor a, Schedule schedule, List<Session> ended, boolean mayHoldJob) throws SQLException {
        for (Session session : ended) {
            session.end();
            story.add("", "the database ends a session of A");
        }
        Outcome outcome = disturb(schedule);
        if (outcome == Outcome.NOTHING_TO_TAKE
                && mayHoldJob
                && !schedule.cancels()
                && claimOf(a).isPresent()) {
            outcome = withoutClaimOfB(a);
        }
        if (!outcome.isLoss()) {
            return outcome;
        }
        boolean hasSameName = outcome == Outcome.TAKEN
                && !schedule.cancels()
                && since(asExpired).columns().stream().allMatch(lease::isTime);
        claimOf(a).ifPresent(this::tellSharedName);
        successor.ifPresent(b -> late.changesOfB.addAll(Actor.changesOf(b.commits)));
        a.commits.clear();
        journal.compareAllTables();
        story.add("A", "resumes");
        boolean hasEnded = round.resume(a);
        noteInvisible(a);
        List<Actor.Commit> stale = staleAmong(a.commits);
        if (!stale.isEmpty()) {
            story.addStale(stale.get(0));
            story.add("A", "COMMITS", Actor.changesOf(stale.subList(1, stale.size())));
            if (hasSameName
                    && mayHoldJob
                    && Actor.changesOf(stale).stream()
                            .allMatch(each -> isOfJob(each) && each.columns().equals(List.of(lease.column())))) {
                return Outcome.SAME_NAME;
            }
            String taker = outcome == Outcome.GIVEN_UP ? "the reaper" : "worker B";
            String tables = String.join(", ", tablesOf(stale)).replaceFirst("(.*),", "$1 and");
            throw new AssertionError("Worker A changed " + tables + " after it had lost job " + journal.job() + " of "
                    + jobs.name() + (schedule.cancels() ? " to a cancel." : " to " + taker + ".") + story);
        } else if (!hasEnded) {
            throw new Inconclusive(
                    "A waits for a lock that B has kept since before its claim. Let B end that transaction first."
                            + story);
        }
        requireReplaced(a);
        return outcome;
    }

    /** Whether the reaper changes a job that has just been claimed, or whose lease is far in the future. */
    boolean reapsHeldJob(Path path, boolean isFarAhead) throws SQLException {
        pause(path, path.claim());
        if (lease.isLocked()) {
            return false;
        } else if (isFarAhead) {
            lease.extend(journal);
        }
        return play(round.add("reaper", scenario.reaper().orElseThrow(), any -> false), this::hasChangedJob)
                == Outcome.TAKEN;
    }

    private Outcome disturb(Schedule schedule) throws SQLException {
        if (!schedule.equals(Schedule.CANCEL)) {
            if (!lease.expire(journal, schedule.equals(Schedule.ALL_TIMES_PASS))) {
                return Outcome.BLOCKED;
            }
            asExpired = journal.jobRow().orElse(Map.of());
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
            lease.skipBackOff(journal);
        }
        // B pauses before the step after its claim, so that it first changes any memory that it shares with A.
        Predicate<Actor> hasClaimed = b -> b.commits.stream().anyMatch(this::renewsLease);
        successor = Optional.of(round.add(
                "B", scenario.successor(), b -> changesFromClaim(b, this::renewsLease) >= schedule.changesOfB()));
        return play(successor.get(), hasClaimed);
    }

    /** Tells a job that has been ended for good from one that B should have claimed. */
    private Outcome withoutClaimOfB(Actor a) {
        Change claim = withLease(claimOf(a).orElseThrow()).findFirst().orElseThrow();
        List<String> marks =
                claim.columns().stream().filter(each -> !lease.isTime(each)).toList();
        Map<String, String> now = journal.jobRow().orElse(Map.of());
        Map<String, String> waiting = claim.before().orElse(Map.of());
        List<String> reaped = since(asExpired).columns();
        if (reaped.isEmpty()) {
            boolean hasMovedOn = !now.containsKey(lease.column())
                    || since(claim.after().orElseThrow()).columns().stream().anyMatch(marks::contains);
            return hasMovedOn ? Outcome.NOTHING_TO_TAKE : Outcome.STILL_HELD;
        }
        boolean waitsAgain = marks.stream()
                .anyMatch(each -> now.containsKey(each) && now.get(each).equals(waiting.get(each)));
        boolean hasNewState = now.isEmpty()
                || reaped.stream()
                        .anyMatch(
                                each -> now.containsKey(each) && (!lease.isTime(each) || !asExpired.containsKey(each)));
        Actor b = successor.orElseThrow();
        boolean hasLooked = b.failure == null && !b.sessions.isEmpty();
        return hasNewState && !waitsAgain && hasLooked ? Outcome.GIVEN_UP : Outcome.STILL_HELD;
    }

    private List<Actor.Commit> staleAmong(List<Actor.Commit> commits) {
        List<Actor.Commit> stale = new ArrayList<>();
        boolean hasOtherJob = false;
        for (Actor.Commit commit : commits) {
            // A may rightly claim and do a follow-up job that B has enqueued.
            hasOtherJob |= commit.changes().stream()
                    .anyMatch(each -> each.table().equals(jobs)
                            && !isOfJob(each)
                            && each.isUpdate()
                            && each.columns().contains(lease.column()));
            List<Change> changes = commit.changes().stream()
                    .filter(hasOtherJob ? this::isOfJob : each -> !mayPrecedeB(each))
                    .toList();
            if (!changes.isEmpty()) {
                stale.add(new Actor.Commit(commit.steps(), changes, commit.stepsSoFar()));
            }
        }
        return stale;
    }

    /** Under the epoch predicate, A may write a row until B has written it, or has finished. */
    private boolean mayPrecedeB(Change change) {
        return scenario.hasEpochPredicate(change.table())
                && !isWrittenByB(change)
                && successor.filter(Actor::hasEnded).isEmpty();
    }

    private boolean isWrittenByB(Change change) {
        return successor.isPresent()
                && Actor.changesOf(successor.get().commits).stream().anyMatch(change::isOfSameRow);
    }

    /** Those writes of A are harmless because B replaces them, which at least changes the stored epoch. */
    private void requireReplaced(Actor a) throws SQLException {
        List<Change> early =
                Actor.changesOf(a.commits).stream().filter(this::mayPrecedeB).toList();
        Set<String> jobOfB = Set.copyOf(journal.jobRow().orElse(Map.of()).values());
        // A number that B's claim has changed in the job may be the epoch.
        List<String> epochsOfA = since(asExpired).columns().stream()
                .filter(each -> !lease.isTime(each))
                .map(each -> asExpired.getOrDefault(each, ""))
                .filter(each -> each.matches("\\d+"))
                .toList();
        story.add("A", "COMMITS", early);
        if (!early.isEmpty() && successor.isPresent()) {
            round.resume(successor.get());
        }
        for (Change change : early) {
            late.tables.add(change.table());
            if (isWrittenByB(change)) {
                continue;
            } else if (successor.isPresent()
                    && successor.get().invisible.stream().anyMatch(each -> each.names(change.table()))) {
                throw new Inconclusive(
                        "A and B store the same values in " + change.table().name()
                                + ", so the write stores no newer epoch, and a stale one would not show. Let the stubs return another value at each call."
                                + story);
            }
            Change last = early.stream().filter(change::isOfSameRow).reduce(change, (first, next) -> next);
            if (last.after().isPresent() && successor.isPresent()) {
                Map<String, String> epochs =
                        possibleEpochs(a, last.table(), last.after().get());
                boolean epochIsOfClaim = !epochsOfA.isEmpty() && !a.hasReadSequence;
                boolean lacksOwn = epochIsOfClaim && epochsOfA.stream().noneMatch(epochs::containsValue);
                late.unreplaced.add(new LateWrites.Unreplaced(last.table(), epochs, lacksOwn, jobOfB, story));
            }
            notCovered.add("A changed " + change.table().name()
                    + " after it had lost the job, and no worker replaced that change.");
        }
    }

    /** The epoch's column is not declared. The predicate usually shows it, and otherwise it is any but the key. */
    private static Map<String, String> possibleEpochs(Actor a, Table table, Map<String, String> row) {
        Map<String, String> cells = new HashMap<>(row);
        Predicate<String> isCompared = name -> a.steps.stream().anyMatch(each -> each.compares(table, name));
        boolean hasPredicate = cells.keySet().stream().anyMatch(isCompared);
        cells.keySet().removeIf(hasPredicate ? isCompared.negate() : table.key()::contains);
        return cells;
    }

    /** A fence that compares the name of an instance cannot hold if one instance plays both workers. */
    private void tellSharedName(Actor.Commit claimOfA) {
        if (successor.flatMap(this::claimOf).isEmpty() || !scenario.successor().equals(scenario.worker())) {
            return;
        }
        Change claim = withLease(claimOfA).findFirst().orElseThrow();
        claim.after().orElseThrow().forEach((column, value) -> {
            boolean mayBeName = !claim.before().orElse(Map.of()).containsKey(column)
                    && !lease.isTime(column)
                    && !value.matches("\\d+");
            if (mayBeName && value.equals(journal.jobRow().orElse(Map.of()).get(column))) {
                story.add(
                        "B",
                        "has the same " + column + " as A; if only another instance can take over, add successor(…)");
            }
        });
    }

    /** An epoch that the claim has not stored comes from elsewhere. A sequence that only gives keys needs no note. */
    private void noteSequence(Actor a) {
        List<String> claimed = claimOf(a).stream()
                .flatMap(this::withLease)
                .flatMap(Change::newNumbers)
                .toList();
        List<String> stored = Actor.changesOf(a.commits).stream()
                .filter(each -> scenario.hasEpochPredicate(each.table()))
                .flatMap(Change::newNumbers)
                .toList();
        if (a.hasReadSequence && !stored.isEmpty() && stored.stream().noneMatch(claimed::contains)) {
            notCovered.add("a pause before the epoch is drawn from a sequence. Draw it before you read any input.");
        }
    }

    private void noteInvisible(Actor actor) {
        actor.ignoredWrites.forEach(each -> notCovered.add(
                "this write to an ignored table: " + each.withoutLiterals().brief()));
        actor.invisible.forEach(each -> notCovered.add("this write reported rows, but changed no value: "
                + each.withoutLiterals().brief()));
    }

    private Change since(Map<String, String> row) {
        return new Change(jobs, journal.job(), Optional.of(row), journal.jobRow());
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
                .filter(commit -> commit.changes().stream()
                        .anyMatch(each -> isOfJob(each) || scenario.hasEpochPredicate(each.table())))
                .count();
    }

    private boolean hasChangedJob(Actor actor) {
        return Actor.changesOf(actor.commits).stream().anyMatch(this::isOfJob);
    }

    private boolean isOfJob(Change change) {
        return change.table().equals(jobs) && change.key().equals(journal.job());
    }

    private Stream<Change> withLease(Actor.Commit commit) {
        return commit.changes().stream()
                .filter(each -> isOfJob(each)
                        && each.after()
                                .filter(row -> row.containsKey(lease.column()))
                                .isPresent());
    }

    private static List<String> tablesOf(List<Actor.Commit> commits) {
        return Change.tablesOf(Actor.changesOf(commits));
    }
}
