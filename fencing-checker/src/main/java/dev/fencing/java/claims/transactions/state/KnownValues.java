package dev.fencing.code.commit.state;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.library.EmptyRows;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.types.Constants;
import dev.fencing.sql.BoundValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Computes with the constants by which code learns whether a check has found its row.
 *
 * <pre>{@code
 * if (count < 1) return;         // decided for 0 and for 1
 * if (count < minimum) return;   // unknown, so both paths go on
 * }</pre>
 *
 * <p>A known result removes a path, so one is given only where Java is certain to compute it.
 */
public final class KnownValues {

    private static final Set<String> UNBOXING = Set.of("intValue", "longValue", "booleanValue");

    private KnownValues() {}

    /** Returns the value of a literal or of a constant's name. */
    public static Constant of(TypedBody body, Expression code) {
        return Constants.number(body.types(), code)
                .map(Constant::of)
                .or(() -> Constants.of(body.types(), code).map(KnownValues::of))
                .orElse(Constant.UNKNOWN);
    }

    private static Constant of(BoundValue.Constant value) {
        if (!value.enumNames().isEmpty()) {
            return Constant.ofEnum(value.value());
        } else if (value.isText()) {
            return Constant.ofText(value.value());
        }
        return value.value().equals("null") ? Constant.NULL : Constant.of(Boolean.parseBoolean(value.value()));
    }

    /** Returns the constants in {@code Set.of(A, B)}, or in a final field with that value. */
    public static Optional<RowValue.AllOf> listed(CallGraph graph, TypedBody body, Expression code) {
        if (code instanceof Expression.Call call) {
            return listed(body, call);
        }
        return Optional.of(code)
                .filter(name -> !Trees.nameOf(name).isEmpty()
                        && body.syntax().variable(name).isEmpty())
                .flatMap(body.types()::field)
                .filter(each -> each.field().isFinal())
                .flatMap(field -> field.field().initializer().orElse(null) instanceof Expression.Call call
                                && call.name().equals("of")
                        ? graph.positions(field.in().file())
                                .around(call.span())
                                .findFirst()
                                .flatMap(each -> listed(graph.body(each), call))
                        : Optional.empty());
    }

    private static Optional<RowValue.AllOf> listed(TypedBody body, Expression.Call call) {
        if (!call.name().equals("of")
                || !body.owner(call).matches("java\\.util\\.(List|Set|EnumSet)")
                || call.arguments().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(call.arguments().stream().map(each -> of(body, each)).toList())
                .filter(all -> all.stream().allMatch(Constant::isKnown))
                .map(RowValue.AllOf::new);
    }

    /** Whether a value is known to select a case. */
    public static boolean matches(TypedBody body, Tracked value, Expression label) {
        return value.constant()
                .equals(label instanceof Expression.Value ? of(body, label) : Constant.ofEnum(Trees.nameOf(label)));
    }

    public static Constant apply(String operator, List<Tracked> operands) {
        if (operands.size() == 1) {
            Constant value = operands.get(0).constant();
            return operator.equals("!") ? value.not() : Constant.UNKNOWN;
        } else if (operands.size() != 2) {
            return Constant.UNKNOWN;
        }
        Constant left = operands.get(0).constant();
        Constant right = operands.get(1).constant();
        if (operator.equals("==") || operator.equals("!=")) {
            return operator.equals("==")
                    ? left.isEqualTo(right)
                    : left.isEqualTo(right).not();
        } else if (!left.isNumber() || !right.isNumber()) {
            return Constant.UNKNOWN;
        }
        return Constants.compare(Long.compare(left.number(), right.number()), operator)
                .map(Constant::of)
                .orElse(Constant.UNKNOWN);
    }

    /** Returns the result of a library's method that takes no callback, and that changes nothing. */
    public static Optional<Tracked> call(String owner, String method, Tracked receiver, List<Tracked> arguments) {
        Tracked first = arguments.isEmpty() ? Tracked.UNKNOWN : arguments.get(0);
        Tracked computed = Tracked.from(arguments);
        if (method.equals("equals")
                && !arguments.isEmpty()
                && arguments.size() == (owner.equals("java.util.Objects") ? 2 : 1)) {
            Tracked other = arguments.size() == 2 ? arguments.get(1) : receiver;
            // An Integer does not equal a Long of the same value.
            Constant equal = other.constant().isEqualTo(first.constant());
            return Optional.of(
                    computed.is(first.constant().isNumber() && equal.equals(Constant.TRUE) ? Constant.UNKNOWN : equal));
        }
        if (arguments.size() == 1 || (owner.equals("java.util.Objects") && arguments.size() == 2)) {
            Constant isNull = first.constant().isEqualTo(Constant.NULL);
            Tracked known = switch (owner + "." + method) {
                case "java.util.Objects.isNull" -> computed.is(isNull);
                case "java.util.Objects.nonNull" -> computed.is(isNull.not());
                case "java.util.Objects.requireNonNull" -> first;
                case "java.util.Optional.of" -> first.is(Constant.ROWS);
                case "java.util.Optional.ofNullable" ->
                    first.is(isNull.isKnown() ? Constant.rows(isNull.equals(Constant.FALSE)) : Constant.UNKNOWN);
                default -> null;
            };
            if (known != null && first.closure().isEmpty()) {
                return Optional.of(known);
            }
        }
        if (owner.equals("java.util.Optional") && method.equals("empty")) {
            return Optional.of(Tracked.of(Constant.NO_ROWS));
        } else if (arguments.isEmpty() && UNBOXING.contains(method)) {
            return Optional.of(receiver);
        } else if (arguments.isEmpty()
                && method.equals("single")
                && receiver.constant().isNumber()) {
            // A query of JdbcClient has a number only if it counts rows.
            return Optional.of(receiver);
        }
        return ofRows(method, receiver, first);
    }

    private static Optional<Tracked> ofRows(String method, Tracked rows, Tracked argument) {
        if (rows.constant().equals(Constant.EMPTY_CURSOR)) {
            return Set.of("next", "first", "last", "isBeforeFirst").contains(method)
                    ? Optional.of(Tracked.UNKNOWN.is(Constant.FALSE))
                    : Optional.empty();
        }
        boolean none = rows.constant().equals(Constant.NO_ROWS);
        if (!none && !rows.constant().equals(Constant.ROWS)) {
            return Optional.empty();
        } else if (method.equals("hasNext")) {
            return Optional.of(Tracked.UNKNOWN.is(none ? Constant.FALSE : Constant.UNKNOWN));
        }
        return Optional.ofNullable(
                switch (EmptyRows.answer(method)) {
                    case TRUE -> Tracked.UNKNOWN.is(Constant.of(none));
                    case FALSE -> Tracked.UNKNOWN.is(Constant.of(!none));
                    case ZERO -> Tracked.UNKNOWN.is(none ? Constant.of(0) : Constant.UNKNOWN);
                    case ITS_ARGUMENT -> none && argument.closure().isEmpty() ? argument : null;
                    case EMPTY -> none ? rows : null;
                    case UNKNOWN -> null;
                });
    }

    /** Splits a path on a test whether a claim has returned nothing. If so, a rollback undoes no claim. */
    public static Optional<List<State.Result>> testsAbsence(Tracked value, boolean ifAbsent, State state) {
        boolean isResult = value.has(Tracked.Taint.UNCOMMITTED)
                && value.exact()
                && !value.constant().isKnown()
                && value.identity().filter(each -> each.path().isEmpty()).isPresent();
        return isResult
                ? Optional.of(List.of(
                        state.unmarked(Mark.Uncommitted.class::isInstance).giving(ifAbsent), state.giving(!ifAbsent)))
                : Optional.empty();
    }
}
