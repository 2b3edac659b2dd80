package dev.fencing.java.claims.transactions.state;

import dev.fencing.java.libraries.EmptyRows;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.types.Constants;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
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
    public static TrackedConstant of(TypedBody body, Expression code) {
        return Constants.number(body.types(), code)
                .map(TrackedConstant::of)
                .or(() -> Constants.of(body.types(), code).map(KnownValues::of))
                .orElse(TrackedConstant.UNKNOWN);
    }

    private static TrackedConstant of(BoundValue.Constant value) {
        if (!value.enumNames().isEmpty()) {
            return TrackedConstant.ofEnum(value.value());
        } else if (value.isText()) {
            return TrackedConstant.ofText(value.value());
        }
        return value.value().equals("null")
                ? TrackedConstant.NULL
                : TrackedConstant.of(Boolean.parseBoolean(value.value()));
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
                .filter(all -> all.stream().allMatch(TrackedConstant::isKnown))
                .map(RowValue.AllOf::new);
    }

    /** Whether a value is known to select a case. */
    public static boolean matches(TypedBody body, TrackedValue value, Expression label) {
        return value.constant()
                .equals(
                        label instanceof Expression.Value
                                ? of(body, label)
                                : TrackedConstant.ofEnum(Trees.nameOf(label)));
    }

    public static TrackedConstant apply(String operator, List<TrackedValue> operands) {
        if (operands.size() == 1) {
            TrackedConstant value = operands.get(0).constant();
            return operator.equals("!") ? value.not() : TrackedConstant.UNKNOWN;
        } else if (operands.size() != 2) {
            return TrackedConstant.UNKNOWN;
        }
        TrackedConstant left = operands.get(0).constant();
        TrackedConstant right = operands.get(1).constant();
        if (operator.equals("==") || operator.equals("!=")) {
            return operator.equals("==")
                    ? left.isEqualTo(right)
                    : left.isEqualTo(right).not();
        } else if (!left.isNumber() || !right.isNumber()) {
            return TrackedConstant.UNKNOWN;
        }
        return Constants.compare(Long.compare(left.number(), right.number()), operator)
                .map(TrackedConstant::of)
                .orElse(TrackedConstant.UNKNOWN);
    }

    /** Returns the result of a library's method that takes no callback, and that changes nothing. */
    public static Optional<TrackedValue> call(
            String owner, String method, TrackedValue receiver, List<TrackedValue> arguments) {
        TrackedValue first = arguments.isEmpty() ? TrackedValue.UNKNOWN : arguments.get(0);
        TrackedValue computed = TrackedValue.from(arguments);
        if (method.equals("equals")
                && !arguments.isEmpty()
                && arguments.size() == (owner.equals("java.util.Objects") ? 2 : 1)) {
            TrackedValue other = arguments.size() == 2 ? arguments.get(1) : receiver;
            // An Integer does not equal a Long of the same value.
            TrackedConstant equal = other.constant().isEqualTo(first.constant());
            return Optional.of(computed.is(
                    first.constant().isNumber() && equal.equals(TrackedConstant.TRUE)
                            ? TrackedConstant.UNKNOWN
                            : equal));
        }
        if (arguments.size() == 1 || (owner.equals("java.util.Objects") && arguments.size() == 2)) {
            TrackedConstant isNull = first.constant().isEqualTo(TrackedConstant.NULL);
            TrackedValue known = switch (owner + "." + method) {
                case "java.util.Objects.isNull" -> computed.is(isNull);
                case "java.util.Objects.nonNull" -> computed.is(isNull.not());
                case "java.util.Objects.requireNonNull" -> first;
                case "java.util.Optional.of" -> first.is(TrackedConstant.ROWS);
                case "java.util.Optional.ofNullable" ->
                    first.is(
                            isNull.isKnown()
                                    ? TrackedConstant.rows(isNull.equals(TrackedConstant.FALSE))
                                    : TrackedConstant.UNKNOWN);
                default -> null;
            };
            if (known != null && first.closure().isEmpty()) {
                return Optional.of(known);
            }
        }
        if (owner.equals("java.util.Optional") && method.equals("empty")) {
            return Optional.of(TrackedValue.of(TrackedConstant.NO_ROWS));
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

    private static Optional<TrackedValue> ofRows(String method, TrackedValue rows, TrackedValue argument) {
        if (rows.constant().equals(TrackedConstant.EMPTY_CURSOR)) {
            return Set.of("next", "first", "last", "isBeforeFirst").contains(method)
                    ? Optional.of(TrackedValue.UNKNOWN.is(TrackedConstant.FALSE))
                    : Optional.empty();
        }
        boolean none = rows.constant().equals(TrackedConstant.NO_ROWS);
        if (!none && !rows.constant().equals(TrackedConstant.ROWS)) {
            return Optional.empty();
        } else if (method.equals("hasNext")) {
            return Optional.of(TrackedValue.UNKNOWN.is(none ? TrackedConstant.FALSE : TrackedConstant.UNKNOWN));
        }
        return Optional.ofNullable(
                switch (EmptyRows.answer(method)) {
                    case TRUE -> TrackedValue.UNKNOWN.is(TrackedConstant.of(none));
                    case FALSE -> TrackedValue.UNKNOWN.is(TrackedConstant.of(!none));
                    case ZERO -> TrackedValue.UNKNOWN.is(none ? TrackedConstant.of(0) : TrackedConstant.UNKNOWN);
                    case ITS_ARGUMENT -> none && argument.closure().isEmpty() ? argument : null;
                    case EMPTY -> none ? rows : null;
                    case UNKNOWN -> null;
                });
    }

    /** Splits a path on a test whether a claim has returned nothing. If so, a rollback undoes no claim. */
    public static Optional<List<State.Result>> testsAbsence(TrackedValue value, boolean ifAbsent, State state) {
        boolean isResult = value.has(TrackedValue.Taint.UNCOMMITTED)
                && value.exact()
                && !value.constant().isKnown()
                && value.identity().filter(each -> each.path().isEmpty()).isPresent();
        return isResult
                ? Optional.of(List.of(
                        state.unmarked(PathMark.Uncommitted.class::isInstance).giving(ifAbsent),
                        state.giving(!ifAbsent)))
                : Optional.empty();
    }
}
