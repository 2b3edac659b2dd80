package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.rows.ReadColumns;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.LockedRow;
import dev.fencing.java.claims.transactions.state.RowValue;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedClosure;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.flow.evaluation.ClaimTypes;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.EmptyRows;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.ThrownType;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Follows locked rows through generated setters, and through the optionals, lists, streams and arithmetic of the JDK.
 *
 * <pre>{@code
 * jobs.lockReady().stream().filter(Job::isDue).forEach(Job::claim);
 * }</pre>
 *
 * <p>One row stands for the batch. It is visited once, with any number of others before and after it, so what holds for
 * it holds for each. An operation that is not listed here loses the row, and a later change of the entity is reported.
 */
record RowLibraryCalls(Interpreter run) {
    /** Runs some code for one element, and returns its results. */
    interface Visit {
        List<State.Result> of(TrackedValue element, State state);
    }

    Optional<List<State.Result>> call(Invocation call, State state) {
        if (!run.followsRows) {
            return Optional.empty();
        }
        Optional<KnownField> field = call.arguments().size() == 1 ? call.body().field(call.call()) : Optional.empty();
        if (field.isPresent()) {
            return Optional.of(set(call, field.get(), state));
        } else if (call.operands().stream().noneMatch(each -> each.object() instanceof RowValue)) {
            return Optional.empty();
        }
        Optional<List<State.Result>> results = run.tracker
                .tests
                .call(call, state)
                .or(() -> computed(call, state).map(each -> List.of(state.giving(each))))
                .or(() -> ofContainer(call, state));
        results.ifPresent(any -> call.frame().exits().raise(state, ThrownType.OF_LIBRARY));
        return results;
    }

    private List<State.Result> set(Invocation call, KnownField field, State state) {
        // Only a generated method gets here, so its name says what it does. Lombok's withStatus makes a copy.
        boolean isSetter = call.name().startsWith("set")
                || call.name().equals(field.field().name());
        List<State.Result> results = run.libraries.unknown(call, state);
        if (!isSetter) {
            return List.copyOf(results);
        }
        TrackedValue row = call.receiver();
        TrackedValue value = call.arguments().get(0);
        return results.stream()
                .flatMap(result ->
                        run.tracker.changes.store(call.frame(), call.call(), field, row, value, result.state()).stream()
                                .map(each -> each.giving(row.object() instanceof RowValue ? row : result.value())))
                .toList();
    }

    /** Returns the value that is greater than a column by a constant. */
    static TrackedValue plus(TrackedValue one, TrackedValue other) {
        TrackedValue sum = TrackedValue.from(List.of(one, other));
        TrackedValue base = one.object() instanceof RowValue ? one : other;
        TrackedConstant added = (one.object() instanceof RowValue ? other : one).constant();
        boolean isPositive = added.isNumber() && added.number() > 0;
        if (isPositive && base.object() instanceof RowValue.Column column && column.isUnchanged()) {
            return sum.holding(new RowValue.Column(column.row(), column.attribute(), true, added.number()));
        }
        return base.object() instanceof RowValue.Others ? sum.holding(base.object()) : sum;
    }

    private Optional<TrackedValue> computed(Invocation call, State state) {
        List<TrackedValue> given = call.arguments();
        TrackedValue receiver = call.receiver();
        if (receiver.object() instanceof RowValue.Whole whole
                && !run.tracker.rows.source(whole.row()).isManaged()
                && !Containers.isContainer(call.owner())
                && ReadColumns.label(call.call()).isPresent()) {
            return ReadColumns.label(call.call())
                    .map(label -> run.tracker.rows.column(
                            whole.row(), label, state.giving(TrackedValue.from(List.of(receiver)))));
        } else if (receiver.object() instanceof RowValue.Column column
                && call.name().startsWith("plus")
                && run.tracker.rows.source(column.row()).mapping().isLease(column.attribute())) {
            // A heartbeat plus a timeout is the end of the lease. A method with a body does not get here.
            return Optional.of(TrackedValue.from(call.operands()).holding(column));
        }
        return Optional.ofNullable(
                switch (Names.simple(call.owner()) + "." + call.name() + "/" + given.size()) {
                    case "Math.incrementExact/1" -> plus(given.get(0), TrackedValue.of(TrackedConstant.of(1)));
                    case "Math.addExact/2" -> plus(given.get(0), given.get(1));
                    case "OptionalLong.of/1", "OptionalInt.of/1", "List.copyOf/1", "Collections.unmodifiableList/1" ->
                        given.get(0);
                    default -> null;
                });
    }

    private Optional<List<State.Result>> ofContainer(Invocation call, State state) {
        TrackedValue rows = call.receiver();
        if (rows.object() instanceof RowValue.OneOf only
                && only.constants().size() == 1
                && rows.constant().equals(TrackedConstant.ROWS)
                && call.name().equals("orElse")) {
            return Optional.of(List.of(
                    state.giving(rows.is(only.constants().iterator().next()).holding(null))));
        }
        boolean isValue = rows.object() instanceof RowValue.Column column
                && !column.attribute().equals(ReadColumns.ONLY_VALUE)
                && !ClaimTypes.isOptional(call.owner());
        boolean hasRows = rows.object() instanceof RowValue.OfRow || rows.object() instanceof RowValue.Others;
        if (isValue
                || !hasRows
                || run.model.graph().isApplication(call.owner())
                || rows.constant().equals(TrackedConstant.NO_ROWS)) {
            return Optional.empty();
        }
        List<TrackedClosure> closures = call.closures().toList();
        String name = call.name();
        boolean isBatch = rows.object() instanceof RowValue.Batch;
        if (Set.of("stream", "toList", "list", "optional", "getContent").contains(name)
                || (name.equals("collect")
                        && call.call().arguments().stream()
                                .allMatch(each -> Trees.methodOf(each).matches("to(Unmodifiable)?List")))) {
            return Optional.of(List.of(state.giving(rows)));
        } else if (isBatch && name.equals("isEmpty")) {
            return Optional.of(List.of(state.giving(false)));
        } else if (name.equals("findFirst") || name.equals("findAny")) {
            return Optional.of(isBatch ? picked(call, state) : List.of(state.giving(rows)));
        } else if (name.equals("get")
                || EmptyRows.requiresRow(name)
                || (name.equals("orElse") && call.arguments().get(0).constant().equals(TrackedConstant.NULL))) {
            if (!closures.isEmpty() && !rows.constant().equals(TrackedConstant.ROWS)) {
                new InPlaceCallbacks(run).call(call.in(call.frame(), TrackedValue.of(TrackedConstant.NO_ROWS)), state);
            }
            return Optional.of(
                    isBatch
                            ? picked(call, state)
                            : List.of(state.giving(rows.is(
                                    rows.constant().equals(TrackedConstant.ROWS)
                                                    && rows.object() instanceof RowValue.Whole
                                            ? TrackedConstant.NOT_NULL
                                            : TrackedConstant.UNKNOWN))));
        } else if (closures.isEmpty()
                || closures.size() < call.arguments().size()
                || !Set.of("filter", "map", "flatMap", "peek", "forEach", "ifPresent", "ifPresentOrElse")
                        .contains(name)
                || !new InPlaceCallbacks(run).runsInPlace(call)) {
            return Optional.empty();
        }
        if (ClaimTypes.isOptional(call.owner())) {
            return Optional.of(ofOptional(call, closures, state));
        }
        return name.equals("flatMap") || (!name.equals("filter") && maySkip(call))
                ? Optional.empty()
                : Optional.of(
                        isBatch || rows.object() instanceof RowValue.Others
                                ? ofBatch(call, closures.get(0), state)
                                : ofOptional(call, closures, state));
    }

    /** Whether a stream may end without giving each element to this stage. */
    private static boolean maySkip(Invocation call) {
        return call.frame()
                .syntax()
                .laterSteps(call.call())
                .anyMatch(step -> !Set.of("filter", "map", "peek", "forEach", "toList", "collect")
                        .contains(step.name()));
    }

    private List<State.Result> picked(Invocation call, State state) {
        return List.of(state.giving(element(call.receiver())), skipped(call, state));
    }

    private State.Result skipped(Invocation call, State state) {
        return (call.receiver().object() instanceof RowValue.Batch batch
                        ? state.withRow(
                                batch.row(),
                                each -> each.with(new LockedRow.Skipped(run.stack.place(call.frame(), call.span()))))
                        : state)
                .giving(others(call.receiver()));
    }

    private List<State.Result> ofOptional(Invocation call, List<TrackedClosure> closures, State state) {
        TrackedValue rows = call.receiver();
        TrackedValue none = TrackedValue.UNKNOWN.is(TrackedConstant.NO_ROWS);
        List<State.Result> results = new ArrayList<>();
        if (!rows.constant().equals(TrackedConstant.ROWS)) {
            results.addAll(
                    closures.size() > 1
                            ? run.closure(call.frame(), closures.get(1), List.of(), state)
                            : List.of(state.giving(none)));
        }
        for (State.Result each :
                run.closure(call.frame(), closures.get(0), List.of(rows.is(TrackedConstant.UNKNOWN)), state)) {
            TrackedValue value = each.value();
            switch (call.name()) {
                case "filter" ->
                    Stream.of(true, false)
                            .filter(value::mayBe)
                            .forEach(truth -> results.add(each.with(truth ? rows.is(TrackedConstant.ROWS) : none)));
                case "map" ->
                    results.add(each.with(
                            value.constant().equals(TrackedConstant.NULL)
                                    ? none
                                    : value.constant().isBoolean()
                                            ? value.is(TrackedConstant.ROWS)
                                                    .holding(new RowValue.OneOf(Set.of(value.constant())))
                                            : value.is(
                                                    value.constant().isKnown()
                                                            ? TrackedConstant.ROWS
                                                            : TrackedConstant.UNKNOWN)));
                case "peek" -> results.add(each.with(rows));
                default -> results.add(each);
            }
        }
        return results;
    }

    private List<State.Result> ofBatch(Invocation call, TrackedClosure closure, State state) {
        TrackedValue rows = call.receiver();
        List<State.Result> results = new ArrayList<>();
        for (State.Result each :
                forEach(rows, state, (element, start) -> run.closure(call.frame(), closure, List.of(element), start))) {
            TrackedValue value = each.value();
            if (call.name().equals("filter")) {
                Stream.of(true, false)
                        .filter(value::mayBe)
                        .forEach(truth -> results.add(truth ? each.with(rows) : skipped(call, each.state())));
            } else {
                results.add(each.with(
                        !call.name().equals("map")
                                        || Objects.equals(
                                                value.object(), element(rows).object())
                                ? rows
                                : TrackedValue.from(List.of(value))));
            }
        }
        return results;
    }

    /**
     * Visits the followed row of a batch once, with any number of others before and after it. Each result has the value
     * of that one visit.
     */
    List<State.Result> forEach(TrackedValue rows, State entry, Visit visit) {
        Function<State, List<State>> others = start -> run.repeat(
                List.of(start),
                head -> head.stream()
                        .flatMap(state -> visit.of(others(rows), state).stream())
                        .map(State.Result::state)
                        .toList());
        return State.Result.merge(others.apply(entry).stream()
                .flatMap(state -> rows.object() instanceof RowValue.Batch
                        ? visit.of(element(rows), state).stream()
                                .flatMap(own ->
                                        others.apply(own.state()).stream().map(end -> end.giving(own.value())))
                        : Stream.of(state.giving(rows)))
                .toList());
    }

    private static TrackedValue element(TrackedValue rows) {
        return rows.object() instanceof RowValue.Batch batch
                ? rows.with(Set.<ClaimId>of())
                        .is(TrackedConstant.UNKNOWN)
                        .named(Optional.empty())
                        .holding(new RowValue.Whole(batch.row()))
                : rows;
    }

    private static TrackedValue others(TrackedValue rows) {
        return TrackedValue.UNKNOWN.with(rows.handle()).holding(new RowValue.Others());
    }
}
