package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Identity;
import dev.fencing.java.claims.transactions.state.LockedRow;
import dev.fencing.java.claims.transactions.state.RowValue;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.state.Transaction;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.TableName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Keeps the {@link LockedRow}s of one run, and reads their attributes. A row is numbered by the place of its query. */
public final class LockedRowStore {
    private final RowTracker run;
    private final Map<Integer, RowSource> sources = new HashMap<>();

    LockedRowStore(RowTracker run) {
        this.run = run;
    }

    public boolean areInUse() {
        return !sources.isEmpty();
    }

    public RowSource source(int row) {
        return Objects.requireNonNull(sources.get(row));
    }

    /** Starts a row. The one that its place has locked before is complete. */
    State lock(
            int row, RowSource source, ConnectionId connection, List<TrackedValue> key, LockedRow known, State before) {
        before.row(row).ifPresent(previous -> written(row, previous));
        sources.put(row, source);
        State state = ReturnedRowsCheck.renewed(row, before)
                .replacing(
                        value -> value.object() instanceof RowValue.OfRow old && old.row() == row,
                        value -> value.holding(null));
        for (int i = 0; i < key.size(); i++) {
            state = state.with(keySlot(row, i), key.get(i));
        }
        run.hooks.rows().locked(key);
        return state.update(connection, each -> each.withRow(row, known));
    }

    /** Notes that the changes of a transaction may commit. */
    public void commit(Transaction transaction) {
        transaction.rows().forEach(this::written);
    }

    private void written(int row, LockedRow known) {
        run.hooks.entities().ifPresent(each -> each.written(source(row), known));
        if (known.all(LockedRow.Awaits.class).findAny().isPresent() && mayBeHeld(row, known)) {
            run.hooks.judge().skipsStatusTest();
        }
    }

    private boolean mayBeHeld(int row, LockedRow known) {
        return known.status().isEmpty()
                && known.all(LockedRow.Status.class)
                        .map(LockedRow.Status::literal)
                        .noneMatch(source(row).mapping()::isHeld);
    }

    List<TrackedValue> key(int row, State state) {
        return IntStream.range(0, source(row).keys())
                .mapToObj(i -> state.get(keySlot(row, i)))
                .toList();
    }

    /** Returns the locked rows of a table that have a key. Each read of it must give the same value. */
    public Stream<Integer> withKey(TableName table, List<TrackedValue> key, ConnectionId connection, State state) {
        boolean isStable = !key.isEmpty()
                && key.stream()
                        .allMatch(each -> each.identity()
                                .filter(name -> name.path().stream()
                                        .allMatch(step -> step.isField() || Containers.isValue(step.owner())))
                                .isPresent());
        return state.on(connection).stream()
                .flatMap(each -> each.rows().keySet().stream())
                .sorted()
                .filter(row -> isStable
                        && run.model.sql().tableOf(source(row).table()).equals(table)
                        && names(key(row, state)).equals(names(key)));
    }

    /** Adds what is known about a field, or the result of a getter, if its owner is a row. */
    public State.Result read(Frame frame, Expression access, TrackedValue owner, State.Result result) {
        if (owner.object() == null || !areInUse()) {
            return result;
        } else if (owner.object() instanceof RowValue.Others) {
            return result.with(result.value().holding(owner.object()));
        }
        Optional<KnownField> field = access instanceof Expression.Call call
                ? frame.body().returnedField(call)
                : frame.body().field(access);
        if (owner.object() instanceof RowValue.Whole whole && field.isPresent()) {
            return result.with(column(whole.row(), field.get().field().name(), result));
        } else if (owner.object() instanceof RowValue.Column column) {
            // A part of an embedded object is in the same row, unlike that of an association.
            boolean isEmbedded = field.isPresent()
                    && source(column.row())
                            .mapping()
                            .mapped(column.attribute())
                            .filter(each -> !each.isAssociation() && !each.isCollection())
                            .isPresent()
                    && !run.model.isEntity(field.get().in().type().qualifiedName());
            return run.tests
                    .usedOtherwise(List.of(owner), result.state())
                    .giving(result.value()
                            .holding(
                                    isEmbedded
                                            ? new RowValue.Column(column.row(), column.attribute(), false, 0)
                                            : null));
        }
        return owner.thrown().isPresent() && field.isPresent()
                ? result.with(result.value().holding(new RowValue.OfNewObject()))
                : result;
    }

    public TrackedValue column(int row, String attribute, State.Result result) {
        State state = result.state();
        int inKey = source(row).mapping().inKey(attribute);
        TrackedValue value = (inKey < 0 ? result.value() : ReturnedRowsCheck.keyOf(row, result.value()))
                .holding(new RowValue.Column(row, attribute, true, 0));
        if (inKey >= 0 && inKey < source(row).keys()) {
            return value.named(key(row, state).get(inKey).identity());
        }
        return state.row(row)
                .flatMap(each -> each.stored(attribute))
                .map(LockedRow.Stored::value)
                .map(stored ->
                        value.is(stored.constant()).named(stored.identity()).holding(stored.object()))
                .orElse(value);
    }

    /** Whether a callee may test or change a row through this value. */
    public boolean matters(TrackedValue value) {
        if (value.object() instanceof RowValue.Column column) {
            RowSource source = source(column.row());
            return source.isCurrent()
                    && source.mapping().columns().containsKey(column.attribute())
                    && source.mapping().inKey(column.attribute()) < 0;
        }
        return value.object() instanceof RowValue.OfRow own && source(own.row()).isCurrent();
    }

    private static List<Optional<Identity>> names(List<TrackedValue> values) {
        return values.stream().map(TrackedValue::identity).toList();
    }

    /** In a slot, a key loses its name and its claim like any other value. */
    private static State.Slot keySlot(int row, int position) {
        return new State.Slot(State.Slot.SHARED, new Span(row, row + position), "");
    }
}
