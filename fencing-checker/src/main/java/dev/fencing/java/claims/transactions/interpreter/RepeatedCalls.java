package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.transactions.claimcheck.ClaimKeys;
import dev.fencing.java.claims.transactions.rows.OverwriteLog;
import dev.fencing.java.claims.transactions.rows.RowTracker;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Exits;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Identity;
import dev.fencing.java.claims.transactions.state.PathMark;
import dev.fencing.java.claims.transactions.state.Slots;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.state.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reuses the outcome of a call that one run reaches again, if its callee cannot tell the difference.
 *
 * <pre>{@code
 * for (Step step : steps) {
 *     billing.bill(job);   // interpreted once, although last differs between the rounds
 *     last = step;
 * }
 * }</pre>
 *
 * <p>The chain of calls, the {@link Input} and what is {@link Learnt} must be equal, so only the {@link Slots} and the
 * marks of missed checks may differ. Without a closure, a callee reaches the slots of other methods in two ways: it
 * uses a field, or it searches all slots, as when a new claim retires an old one. Each such access is recorded, and so
 * is each use of such a mark. If none reaches a value that differs, the callee would take the same paths, tell the goal
 * what it has told it before, and leave those values as they are.
 *
 * <p>What is known of a locked row is in its transaction, and so in the input. Its key is in a field's slot, and its
 * query is fixed by its place. All else that the {@link RowTracker} keeps is either {@link Learnt}, or is repeated by
 * its {@link OverwriteLog}.
 */
final class RepeatedCalls {

    /** The paths on which a call returns, and those on which it throws. */
    record Outcome(List<State.Result> results, List<Exits.Exit> exits) {}

    /** What a callee is given, apart from slots and marks. */
    private record Input(
            Frame.Call call,
            Frame.Scope scope,
            List<TrackedValue> arguments,
            Map<ConnectionId, Transaction> transactions) {

        Stream<TrackedValue> operands() {
            return Stream.concat(Stream.of(call.self()), arguments.stream());
        }
    }

    /** What the run knows outside its states, as far as it concerns one call. */
    private record Learnt(
            int lastPlace,
            ClaimKeys.Snapshot keys,
            int ownClaims,
            int goalRevision,
            boolean hasRows,
            int statusTests,
            Map<Integer, Map<Identity.Step, Identity>> fields) {}

    private record Earlier(
            Input input,
            Learnt learnt,
            State entry,
            Set<Slots.Access> accesses,
            int skippedCallees,
            Map<Object, Runnable> traces,
            Outcome outcome) {

        /** Whether a state differs from its own only in slots and marks that the callee has not used. */
        boolean covers(State state) {
            Stream<PathMark> differing = Stream.concat(entry.marks().stream(), state.marks().stream())
                    .filter(each ->
                            entry.marks().contains(each) != state.marks().contains(each));
            return differing.allMatch(
                            each -> each instanceof PathMark.Missed && !accesses.contains(new Slots.OfMark(each)))
                    && state.values().looksLike(entry.values(), this::reaches);
        }

        private boolean reaches(State.Slot slot, TrackedValue value) {
            Budget.spend(accesses.size());
            return accesses.stream().anyMatch(each -> each.reaches(slot, value));
        }
    }

    private final Interpreter run;
    private final Map<Integer, List<Earlier>> byCall = new HashMap<>();

    /** The accesses of the innermost call that is being recorded. */
    private Set<Slots.Access> accesses = new HashSet<>();

    @SuppressWarnings("UnnecessaryLambda") // Slots are equal only if they have the same observer.
    private final Consumer<Slots.Access> recorder = access -> accesses.add(access);

    RepeatedCalls(Interpreter run) {
        this.run = run;
    }

    Outcome of(
            Frame.Call call,
            Frame.Scope scope,
            List<TrackedValue> arguments,
            State state,
            Function<State, Outcome> body) {
        Input input = new Input(call, scope, arguments, state.transactions());
        if (input.operands().anyMatch(each -> each.closure().isPresent())) {
            return body.apply(state);
        }

        List<Earlier> known = byCall.computeIfAbsent(call.id(), id -> new ArrayList<>());
        for (Earlier earlier : known) {
            Budget.spend(20);
            if (earlier.input().equals(input)
                    && earlier.covers(state)
                    && earlier.learnt()
                            .equals(learnt(
                                    input,
                                    state,
                                    earlier.accesses()::contains,
                                    earlier.learnt().lastPlace()))) {
                return reuse(earlier, state);
            }
        }
        Learnt before = learnt(input, state, any -> true, run.stack.lastPlace());
        Earlier recorded = record(input, state, body);
        // Reuse would not repeat a change to what the run knows.
        if (learnt(input, state, any -> true, before.lastPlace()).equals(before)) {
            known.add(recorded);
        }
        return recorded.outcome();
    }

    private Learnt learnt(Input input, State entry, Predicate<Slots.Access> isMade, int lastPlace) {
        List<TrackedValue> given =
                Stream.concat(input.operands(), entry.values().ofFields(isMade)).toList();
        return new Learnt(
                lastPlace,
                run.keys.snapshot(
                        TrackedValue.from(given).claims(),
                        place -> run.stack.isBelow(place, input.call().id()),
                        lastPlace),
                run.ownClaims.count(),
                run.goal.revision(),
                run.tracker.rows.areInUse(),
                run.tracker.comparisons.knownTests(),
                run.built.reachableFrom(given));
    }

    private Earlier record(Input input, State state, Function<State, Outcome> body) {
        Set<Slots.Access> ofCaller = accesses;
        Set<Slots.Access> own = new HashSet<>();
        int skipped = run.skippedCallees;
        accesses = own;
        Map<Object, Runnable> traces = new HashMap<>();
        Outcome outcome = run.tracker.traces.record(
                traces, () -> body.apply(state.with(state.values().observedBy(recorder))));
        accesses = ofCaller;
        addAccesses(own);
        return new Earlier(
                input,
                learnt(input, state, own::contains, run.stack.lastPlace()),
                state,
                own,
                run.skippedCallees - skipped,
                traces,
                outcome);
    }

    private Outcome reuse(Earlier earlier, State entry) {
        addAccesses(earlier.accesses());
        run.skippedCallees += earlier.skippedCallees();
        run.tracker.traces.repeat(earlier.traces());
        Set<PathMark> added = ClaimId.without(entry.marks(), earlier.entry().marks());
        Set<PathMark> removed = ClaimId.without(earlier.entry().marks(), entry.marks());
        Function<State, State> updated = end -> new State(
                end.values().withChanges(earlier.entry().values(), entry.values()),
                end.transactions(),
                ClaimId.union(ClaimId.without(end.marks(), removed), added),
                end.position());
        return new Outcome(
                earlier.outcome().results().stream()
                        .map(each -> updated.apply(each.state()).giving(each.value()))
                        .toList(),
                earlier.outcome().exits().stream()
                        .map(each -> each.in(updated.apply(each.state())))
                        .toList());
    }

    private void addAccesses(Set<Slots.Access> ofCallee) {
        Budget.spend(ofCallee.size());
        accesses.addAll(ofCallee);
    }
}
