package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.GapKind;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.KnownValues;
import dev.fencing.java.claims.transactions.state.LockedRow;
import dev.fencing.java.claims.transactions.state.RowValue;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Splits a path where Java tests the status, the lease or the epoch of a locked row. Any other test may go either way,
 * and shows nothing.
 *
 * <pre>{@code
 * if (job.status != READY) return;   // the path that goes on has status = 'READY'
 * if (!policy.allows(job)) return;   // adds no condition
 * }</pre>
 *
 * <p>Only a value that is unchanged since the locking query counts. Leaving a test out makes the statement match more
 * rows than the code does, so the rules judge every change that can really happen.
 */
public record RowTests(RowTracker run) {
    /** How two values are compared. */
    enum Equality {
        IDENTITY,
        EQUALS,
        EQUALS_OR_BOTH_NULL
    }

    /** Evaluates an operator, if it tests a row. */
    public Optional<List<State.Result>> operation(
            Frame frame, Expression.Operation test, List<TrackedValue> values, State state) {
        if (values.size() != 2 || !run.rows.areInUse()) {
            return Optional.empty();
        }
        return switch (test.operator()) {
            case "==" -> equality(frame, test, Equality.IDENTITY, test.operands(), values, state);
            case "!=" ->
                equality(frame, test, Equality.IDENTITY, test.operands(), values, state)
                        .map(RowTests::negated);
            case "<", "<=" -> order(values.get(0), values.get(1), state);
            case ">", ">=" -> order(values.get(1), values.get(0), state);
            default -> Optional.empty();
        };
    }

    /** The same for a method of the JDK. */
    public Optional<List<State.Result>> call(Invocation call, State state) {
        boolean isStatic = call.owner().equals("java.util.Objects");
        List<TrackedValue> values = isStatic ? call.arguments() : call.operands();
        if (values.size() != 2
                || call.arguments().size() != call.call().arguments().size()) {
            return Optional.empty();
        }
        return switch (call.name()) {
            case "equals" ->
                equality(
                        call.frame(),
                        call.call(),
                        isStatic ? Equality.EQUALS_OR_BOTH_NULL : Equality.EQUALS,
                        isStatic
                                ? call.call().arguments()
                                : List.of(
                                        call.body().receiver(call.call()),
                                        call.call().arguments().get(0)),
                        values,
                        state);
            case "isBefore", "before" -> order(values.get(0), values.get(1), state);
            case "isAfter", "after" -> order(values.get(1), values.get(0), state);
            case "contains" ->
                values.get(0).object() instanceof RowValue.AllOf all && !Names.isTextType(call.owner())
                        ? isAmong(values.get(1), all.constants(), state)
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    /** Returns the states in which the value of a switch is, or is not, among some labels. */
    public List<State> selecting(Frame frame, State.Result selected, List<Expression> labels, boolean isAmong) {
        if (!(selected.value().object() instanceof RowValue.Column)) {
            return List.of(selected.state());
        }
        List<TrackedConstant> constants = labels.stream()
                .map(label -> {
                    TrackedConstant constant = KnownValues.of(frame.body(), label);
                    return !constant.isKnown()
                                    && label instanceof Expression.Name
                                    && frame.body().types().field(label).isEmpty()
                                    && frame.syntax().variable(label).isEmpty()
                            ? TrackedConstant.ofEnum(Trees.nameOf(label))
                            : constant;
                })
                .toList();
        return isAmong(selected.value(), constants, selected.state())
                .map(results -> State.where(results, isAmong))
                .orElseGet(() -> List.of(usedOtherwise(List.of(selected.value()), selected.state())));
    }

    /** Notes that code which is not understood may test the status among some values. */
    public State usedOtherwise(List<TrackedValue> values, State before) {
        State state = before;
        for (TrackedValue value : values) {
            if (run.stores.isPresent()
                    && value.object() instanceof RowValue.Column column
                    && column.isAsRead()
                    && mapping(column).isStatus(column.attribute())) {
                state = state.withRow(
                        column.row(),
                        each -> each.status().isPresent() ? each : each.with(LockedRow.Flag.STATUS_USED_OTHERWISE));
            }
        }
        return state;
    }

    private Optional<List<State.Result>> equality(
            Frame frame,
            Expression test,
            Equality equality,
            List<Expression> operands,
            List<TrackedValue> values,
            State state) {
        int own = values.get(0).object() instanceof RowValue.Column ? 0 : 1;
        TrackedValue other = values.get(1 - own);
        if (!(values.get(own).object() instanceof RowValue.Column column)
                || !column.isUnchanged()
                || !run.rows.source(column.row()).isCurrent()) {
            return Optional.empty();
        } else if (other.constant().equals(TrackedConstant.NULL)) {
            return tested(values.get(own), state).flatMap(any -> isNull(frame, test, column, state));
        }
        List<String> types =
                operands.stream().map(each -> frame.body().type(each).name()).toList();
        boolean hasPrimitive = types.stream().anyMatch(Set.of("long", "int", "short", "byte", "boolean")::contains);
        boolean isByValue = equality == Equality.IDENTITY
                ? hasPrimitive || other.constant().kind() == TrackedConstant.Kind.ENUM
                : frame.body().type(operands.get(0)).isKnown()
                        && Names.unboxed(types.get(0)).equals(Names.unboxed(types.get(1)));
        if (mapping(column).isEpoch(column.attribute()) && !other.constant().isKnown()) {
            return run.comparisons.compare(
                    frame,
                    test,
                    column.row(),
                    other,
                    isByValue,
                    equality == Equality.EQUALS_OR_BOTH_NULL && !hasPrimitive,
                    state);
        }
        boolean testsStatus =
                mapping(column).isStatus(column.attribute()) && other.constant().isKnown();
        if (testsStatus && !isByValue && haveKnownTypes(frame, operands)) {
            // An enum never equals a string, so no job would finish.
            return Optional.of(List.of(state.withRow(
                            column.row(),
                            each -> each.spoiled(GapKind.OTHER_EQUALITY.of(new Position(frame.member(), test.span()))))
                    .giving(TrackedValue.UNKNOWN)));
        }
        return isByValue ? isAmong(values.get(own), List.of(other.constant()), state) : Optional.empty();
    }

    private Optional<List<State.Result>> isNull(Frame frame, Expression test, RowValue.Column column, State state) {
        RowMapping mapping = mapping(column);
        if (mapping.isEpoch(column.attribute()) && !mapping.table().hasTicket()) {
            // In "epoch == null ? 1 : epoch + 1", no earlier claim has any epoch if the literal is taken.
            boolean isDefault = run.stack.isInClaimMethod()
                    && test instanceof Expression.Operation operation
                    && frame.syntax().parent(test).orElse(null) instanceof Expression.Conditional choice
                    && KnownValues.of(
                                    frame.body(),
                                    operation.operator().equals("==") ? choice.whenTrue() : choice.whenFalse())
                            .isNumber();
            return isDefault ? Optional.of(List.of(state.giving(false))) : Optional.empty();
        }
        return mapping.isStatus(column.attribute()) || !mapping.columns().containsKey(column.attribute())
                ? Optional.empty()
                : Optional.of(either(column, " IS NULL", " IS NOT NULL", state));
    }

    private Optional<List<State.Result>> order(TrackedValue earlier, TrackedValue later, State state) {
        boolean isFirst = earlier.object() instanceof RowValue.Column;
        // Tests against two different times do not exclude each other, so only the first one counts.
        return tested(isFirst ? earlier : later, state)
                .filter(column -> mapping(column).isLease(column.attribute())
                        && !((isFirst ? later : earlier).object() instanceof RowValue.Column)
                        && !(isFirst ? later : earlier).constant().isKnown()
                        && state.row(column.row())
                                .orElseThrow()
                                .all(LockedRow.Passed.class)
                                .noneMatch(each -> each.condition().endsWith(":time")))
                .map(column -> either(column, " < :time", " >= :time", state))
                .map(results -> isFirst ? results : negated(results));
    }

    private List<State.Result> either(RowValue.Column column, String yes, String no, State state) {
        String name = mapping(column).column(column.attribute());
        return Stream.of(true, false)
                .filter(truth ->
                        !state.row(column.row()).orElseThrow().has(new LockedRow.Passed(name + (truth ? no : yes))))
                .map(truth -> state.withRow(
                                column.row(), each -> each.with(new LockedRow.Passed(name + (truth ? yes : no))))
                        .giving(truth))
                .toList();
    }

    private Optional<List<State.Result>> isAmong(TrackedValue value, List<TrackedConstant> constants, State state) {
        return tested(value, state)
                .filter(column -> column.added() == 0 && mapping(column).isStatus(column.attribute()))
                .flatMap(column -> {
                    List<String> literals = constants.stream()
                            .filter(each -> !each.equals(TrackedConstant.NULL))
                            .flatMap(each -> mapping(column).literal(column.attribute(), each).stream())
                            .toList();
                    return literals.size() < constants.size()
                            ? Optional.empty()
                            : Optional.of(hasStatus(column.row(), literals, state));
                });
    }

    private List<State.Result> hasStatus(int row, List<String> literals, State state) {
        LockedRow known = state.row(row).orElseThrow();
        if (known.status().isPresent()) {
            return List.of(state.giving(literals.contains(known.status().get())));
        }
        run.comparisons.testsStatus(row, literals);
        List<State.Result> results = new ArrayList<>();
        State otherwise = state;
        for (String literal : literals) {
            if (!known.has(new LockedRow.Status(literal, false))) {
                results.add(run.comparisons
                        .hold(
                                row,
                                state.withRow(
                                        row,
                                        each -> each.without(LockedRow.Status.class::isInstance)
                                                .with(new LockedRow.Status(literal, true))))
                        .giving(true));
            }
            otherwise = otherwise.withRow(row, each -> each.with(new LockedRow.Status(literal, false)));
        }
        results.add(run.comparisons.hold(row, otherwise).giving(false));
        return results;
    }

    /** Returns the column of a value that is still that of its row. */
    private Optional<RowValue.Column> tested(TrackedValue value, State state) {
        return value.object() instanceof RowValue.Column column
                        && column.isAsRead()
                        && run.rows.source(column.row()).isCurrent()
                        && state.row(column.row())
                                .filter(each -> each.stale().isEmpty())
                                .isPresent()
                ? Optional.of(column)
                : Optional.empty();
    }

    private RowMapping mapping(RowValue.Column column) {
        return run.rows.source(column.row()).mapping();
    }

    private static List<State.Result> negated(List<State.Result> results) {
        return results.stream()
                .map(each -> each.with(each.value().is(each.value().constant().not())))
                .toList();
    }

    private static boolean haveKnownTypes(Frame frame, List<Expression> operands) {
        return operands.stream()
                .map(frame.body()::type)
                .allMatch(each -> each.isKnown() && !each.guessed() && !each.isAny());
    }
}
