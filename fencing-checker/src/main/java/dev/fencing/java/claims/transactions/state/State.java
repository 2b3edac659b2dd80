package dev.fencing.java.claims.transactions.state;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.syntax.tree.Span;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The values and open transactions on some paths. Paths are joined only if their transactions agree, so a value that
 * tells whether a check has succeeded stays known.
 *
 * @param transactions by connection; one that is missing may be in auto-commit mode
 * @param marks what a {@code Goal} remembers about a path
 * @param position the last call or jump on one of the paths, for messages
 */
public record State(
        Slots values, Map<ConnectionId, Transaction> transactions, Set<PathMark> marks, Optional<Position> position) {

    public static final State START = new State(Slots.NONE, Map.of(), Set.of(), Optional.empty());

    /** A variable in one call of its method, or, without a name, the last value of an operand. */
    public record Slot(int call, Span at, String name) {

        /** Takes the place of the call for a field, which all calls share. */
        public static final int SHARED = -1;

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Slot that
                    && call == that.call
                    && at.start() == that.at.start()
                    && at.end() == that.at.end()
                    && name.equals(that.name);
        }

        /** Slots are hashed whenever a state is copied. */
        @Override
        public int hashCode() {
            return (31 * call + at.start()) * 31 + at.end();
        }
    }

    /** The value of an expression on some paths. */
    public record Result(State state, TrackedValue value) {

        public Result with(TrackedValue other) {
            return new Result(state, other);
        }

        Result join(Result other) {
            return new Result(state.join(other.state), value.join(other.value));
        }

        public static List<Result> merge(List<Result> results) {
            return State.merge(results, each -> each.state.key(), Result::join);
        }
    }

    public static List<State> merge(List<State> states) {
        return merge(states, State::key, State::join);
    }

    /** Returns the states in which a test may have some result. */
    public static List<State> where(List<Result> tests, boolean truth) {
        return of(tests.stream().filter(each -> each.value().mayBe(truth)).toList());
    }

    public static List<State> of(List<Result> results) {
        return results.stream().map(Result::state).toList();
    }

    private static <T> List<T> merge(List<T> all, Function<T, Object> key, BiFunction<T, T, T> join) {
        if (all.size() < 2) {
            return all;
        }
        Map<Object, T> merged = new LinkedHashMap<>();
        all.forEach(each -> merged.merge(key.apply(each), each, join));
        return List.copyOf(merged.values());
    }

    public Result giving(TrackedValue value) {
        return new Result(this, value);
    }

    /** Returns the result of a test that has gone one way. */
    public Result giving(boolean truth) {
        return giving(TrackedValue.UNKNOWN.is(TrackedConstant.of(truth)));
    }

    public State at(Frame frame, Span code) {
        return at(Optional.of(new Position(frame.member(), code)));
    }

    public State at(Optional<Position> other) {
        return new State(values, transactions, marks, other);
    }

    public TrackedValue get(Slot slot) {
        return values.getOrDefault(slot, TrackedValue.UNKNOWN);
    }

    public State with(Slot slot, TrackedValue value) {
        return with(values.with(slot, value));
    }

    /** Forgets the variables of a call that has ended. */
    public State leave(int call) {
        return without(call, slot -> true);
    }

    public State without(int call, Predicate<Slot> isDead) {
        return with(values.without(call, isDead));
    }

    /** Makes room for a new claim, from the place that has given one before. */
    public State retire(ClaimId claim) {
        return replacing(
                        value -> value.claims().contains(claim),
                        value -> value.with(ClaimId.retire(value.claims(), claim)))
                .updateAll(each -> each.retire(claim))
                .withMissed(Set.of(claim), false);
    }

    /** Takes from some values the names that no longer identify them. */
    public State unnamed(Predicate<Identity> isStale) {
        return replacing(value -> value.identity().filter(isStale).isPresent(), value -> value.named(Optional.empty()));
    }

    public State replacing(Predicate<TrackedValue> isAffected, UnaryOperator<TrackedValue> change) {
        return with(values.replacing(isAffected, change));
    }

    public State absorb(State other) {
        return with(values.absorb(other.values));
    }

    /** Makes room for a new connection. The objects of the previous one from the same place are of no known one. */
    public State disconnect(ConnectionId connection) {
        return replacing(
                value -> value.connection().equals(connection),
                value -> value.with(value.handle().join(TrackedValue.Handle.NONE)));
    }

    /** Whether a check of a claim has found no row. */
    public boolean hasMissed(ClaimId claim) {
        PathMark mark = new PathMark.Missed(claim);
        values.observer().accept(new Slots.OfMark(mark));
        return marks.contains(mark);
    }

    public State withMissed(Set<ClaimId> claims, boolean areMissed) {
        State state = this;
        for (ClaimId claim : claims) {
            if (hasMissed(claim) != areMissed) {
                PathMark mark = new PathMark.Missed(claim);
                state = areMissed ? state.marked(mark) : state.unmarked(mark::equals);
            }
        }
        return state;
    }

    public State marked(PathMark mark) {
        return new State(values, transactions, ClaimId.union(marks, Set.of(mark)), position);
    }

    public State unmarked(Predicate<PathMark> hasEnded) {
        return marks.isEmpty()
                ? this
                : new State(
                        values,
                        transactions,
                        marks.stream().filter(hasEnded.negate()).collect(Collectors.toSet()),
                        position);
    }

    public Optional<Transaction> on(ConnectionId connection) {
        return Optional.ofNullable(transactions.get(connection));
    }

    /** Whether a statement can affect a transaction that the proof follows. */
    public boolean isInTransaction() {
        return transactions.keySet().stream()
                .anyMatch(each -> !each.equals(ConnectionId.CALLER) || !marks.contains(new PathMark.IgnoresCaller()));
    }

    public List<Integer> rows() {
        return transactions.values().stream()
                .flatMap(each -> each.rows().keySet().stream())
                .toList();
    }

    /** Returns a row, unless its lock may have ended. */
    public Optional<LockedRow> row(int row) {
        return on(connectionOf(row)).map(each -> each.rows().get(row));
    }

    public ConnectionId connectionOf(int row) {
        return transactions.entrySet().stream()
                .filter(each -> each.getValue().rows().containsKey(row))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(ConnectionId.UNKNOWN);
    }

    public State withRow(int row, UnaryOperator<LockedRow> change) {
        return row(row).map(known -> update(connectionOf(row), each -> each.withRow(row, change.apply(known))))
                .orElse(this);
    }

    /** Sets the transaction of a connection, or ends it. */
    public State with(ConnectionId connection, Optional<Transaction> transaction) {
        Map<ConnectionId, Transaction> all = new LinkedHashMap<>(transactions);
        all.compute(
                connection, (key, old) -> connection.equals(ConnectionId.UNKNOWN) ? null : transaction.orElse(null));
        return new State(values, all, marks, position)
                .unmarked(mark -> transaction.isEmpty()
                        && mark instanceof PathMark.OfTransaction own
                        && own.connection().equals(connection));
    }

    public State rolledBack(ConnectionId connection) {
        return (marks.contains(new PathMark.Uncommitted(connection)) ? marked(new PathMark.RolledBack()) : this)
                .unmarked(mark -> mark instanceof PathMark.Claimed claimed
                        && connectionOf(claimed.row()).equals(connection))
                .with(connection, Optional.empty());
    }

    public State update(ConnectionId connection, UnaryOperator<Transaction> change) {
        return with(connection, on(connection).map(change));
    }

    public State updateAll(UnaryOperator<Transaction> change) {
        Map<ConnectionId, Transaction> all = new LinkedHashMap<>(transactions);
        all.replaceAll((connection, each) -> change.apply(each));
        return new State(values, all, marks, position);
    }

    public Object key() {
        Budget.spend(100);
        Map<ConnectionId, Transaction.Key> key = new HashMap<>();
        transactions.forEach((connection, each) -> key.put(connection, each.key()));
        if (!marks.contains(new PathMark.JoinsLoads())) {
            return List.of(key, marks);
        }
        State joined = unmarked(mark ->
                mark instanceof PathMark.Loaded loaded && loaded.connection().equals(ConnectionId.THREAD));
        return List.of(key, joined.marks);
    }

    State join(State other) {
        Map<ConnectionId, Transaction> all = new LinkedHashMap<>(transactions);
        other.transactions.forEach((connection, each) -> all.merge(connection, each, Transaction::join));
        return new State(values.join(other.values), all, ClaimId.union(marks, other.marks), position);
    }

    public State with(Slots others) {
        return new State(others, transactions, marks, position);
    }
}
