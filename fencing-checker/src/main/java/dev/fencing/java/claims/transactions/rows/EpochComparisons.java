package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.GapKind;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.LockedRow;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.sql.tables.RowLock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes a claim check of a lock by key and a comparison of the epoch in Java. The tests of the status beside it belong
 * to that check.
 *
 * <pre>{@code
 * Job job = jobs.lock(claim.id());
 * if (job.epoch != claim.epoch() || job.status != RUNNING) return;
 * }</pre>
 *
 * <p>This shows as much as a comparison in SQL, if the object has the values of the locked row, the two epochs are
 * compared by value, and the key and epoch are those of one claim. If any of that is not known, the test may go either
 * way and checks nothing.
 */
public final class EpochComparisons {
    private final RowTracker run;
    private final Map<Integer, Set<String>> statuses = new HashMap<>();

    EpochComparisons(RowTracker run) {
        this.run = run;
    }

    void testsStatus(int row, List<String> literals) {
        statuses.computeIfAbsent(row, key -> new HashSet<>()).addAll(literals);
    }

    /** The method must be run again if this grows, because an earlier comparison did not wait for the new test. */
    public int knownTests() {
        return statuses.values().stream().mapToInt(Set::size).sum();
    }

    /** Returns the results of comparing a row's epoch with another value, or nothing if that is no claim check. */
    Optional<List<State.Result>> compare(
            Frame frame,
            Expression test,
            int row,
            TrackedValue epoch,
            boolean isByValue,
            boolean mayBeNull,
            State state) {
        RowSource source = run.rows.source(row);
        Position at = new Position(frame.member(), test.span());
        Set<ClaimId> proved = source.keys() > 0
                        && run.hooks
                                .judge()
                                .judgesEpoch(
                                        run.stack, run.keys, new ComparisonJudge.Comparison(source.at(), at), epoch)
                ? run.checks.ofRow(source.table(), run.rows.key(row, state), epoch)
                : Set.of();
        Set<ClaimId> claims = proved.isEmpty() && source.keys() > 0
                ? run.checks.assumed().ofComparison(run.rows.key(row, state), epoch, new Mention(frame.member(), test))
                : proved;
        Optional<Gap> flaw = state.row(row)
                .map(LockedRow::stale)
                .orElse(Optional.of(Gap.LOCK_LOST))
                .or(() -> isByValue ? Optional.empty() : Optional.of(GapKind.OTHER_EQUALITY.of(at)))
                .or(() -> claims.isEmpty() ? Optional.of(GapKind.UNKNOWN_EPOCH.of(at)) : Optional.empty());
        if (flaw.isPresent()) {
            run.hooks.flaws().flaw(flaw.get());
            return Optional.empty();
        }
        State equal = state.withRow(
                row, each -> each.with(new LockedRow.Compared(at, mayBeNull)).with(new LockedRow.Awaits(claims)));
        run.hooks.comparisons().compared(frame, test, source.table(), epoch, state);
        return Optional.of(List.of(
                hold(row, equal).giving(true),
                run.hooks
                        .misses()
                        .missed(state.connectionOf(row), claims, state.giving(false))
                        .giving(false)));
    }

    /** Returns the state in which the compared claims are checked, if all tests of the row have passed. */
    State hold(int row, State state) {
        RowSource source = run.rows.source(row);
        LockedRow known = state.row(row).orElseThrow();
        Set<ClaimId> claims = known.all(LockedRow.Awaits.class)
                .flatMap(each -> each.claims().stream())
                .collect(Collectors.toSet());
        List<String> excluded =
                known.all(LockedRow.Status.class).map(LockedRow.Status::literal).toList();
        boolean hasPassed = known.status()
                .map(source.mapping()::isHeld)
                .orElseGet(() -> excluded.containsAll(statuses.getOrDefault(row, Set.of()))
                        && excluded.stream().noneMatch(source.mapping()::isHeld));
        if (claims.isEmpty()
                || !hasPassed
                || !source.hasOwnEpoch(known)
                || !run.hooks.judge().judgesCondition(run.stack, source, known)) {
            return state;
        }
        State held = state.withRow(
                row,
                each -> each.without(LockedRow.Awaits.class::isInstance).with(new LockedRow.Held(RowLock.OF_HELD_JOB)));
        return run.checks.hold(state.connectionOf(row), claims, held);
    }
}
