package dev.fencing.code.commit;

import dev.fencing.code.library.StatementApis;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Computes with the constants by which code learns whether a check has found its row. An unknown result is empty. */
final class KnownValues {

    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,17})");
    private static final Set<String> BOOLEANS = Set.of("true", "false");
    private static final Set<String> OBJECTS = Set.of(Tracked.NOT_NULL, Tracked.ROWS, Tracked.NO_ROWS);
    private static final String ENUM = "#";

    private KnownValues() {}

    static String of(Expression.Value literal) {
        String text = literal.asWritten().replaceFirst("(?<=\\d)[lL]$", "");
        return isNumber(text) || BOOLEANS.contains(text) || text.equals(Tracked.NULL) ? text : "";
    }

    /** Returns the value of a constant, such as {@code Boolean.TRUE} or that of an enum. */
    static String of(Expression name, Optional<KnownField> field) {
        if (name instanceof Expression.Select select
                && Trees.nameOf(select.target()).equals("Boolean")) {
            return Optional.of(select.name().toLowerCase(Locale.ROOT))
                    .filter(BOOLEANS::contains)
                    .orElse("");
        }
        return field.filter(each -> each.field().isFinal())
                .flatMap(each -> each.field()
                        .initializer()
                        .map(value -> value instanceof Expression.Value literal
                                ? of(literal)
                                : each.in().type().kind() == TypeDeclaration.Kind.ENUM
                                                && value instanceof Expression.New
                                                && each.field()
                                                        .type()
                                                        .equals(each.in().type().name())
                                        ? ENUM + each.field().name()
                                        : ""))
                .orElse("");
    }

    static boolean isNumber(String constant) {
        return NUMBER.matcher(constant).matches();
    }

    /** Whether a value is known to select a case. */
    static boolean matches(Tracked value, Expression label) {
        return value.constant()
                .equals(label instanceof Expression.Value literal ? of(literal) : ENUM + Trees.nameOf(label));
    }

    static String apply(String operator, List<Tracked> operands) {
        if (operands.size() == 1) {
            String value = operands.get(0).constant();
            return operator.equals("!") ? not(value) : "";
        } else if (operands.size() != 2) {
            return "";
        }
        String left = operands.get(0).constant();
        String right = operands.get(1).constant();
        if (operator.equals("==") || operator.equals("!=")) {
            return operator.equals("==") ? equal(left, right) : not(equal(left, right));
        } else if (!isNumber(left) || !isNumber(right)) {
            return "";
        }
        int order = Long.compare(Long.parseLong(left), Long.parseLong(right));
        return switch (operator) {
            case "<" -> String.valueOf(order < 0);
            case "<=" -> String.valueOf(order <= 0);
            case ">" -> String.valueOf(order > 0);
            case ">=" -> String.valueOf(order >= 0);
            default -> "";
        };
    }

    /** Returns the result of a library's method that takes no callback, and that changes nothing. */
    static Optional<Tracked> call(String owner, String method, Tracked receiver, List<Tracked> arguments) {
        Tracked first = arguments.isEmpty() ? Tracked.UNKNOWN : arguments.get(0);
        Tracked computed = Tracked.from(arguments);
        if (method.equals("equals")
                && !arguments.isEmpty()
                && arguments.size() == (owner.equals("java.util.Objects") ? 2 : 1)) {
            Tracked other = arguments.size() == 2 ? arguments.get(1) : receiver;
            // An Integer does not equal a Long of the same value.
            String equal = equal(other.constant(), first.constant());
            return Optional.of(computed.is(isNumber(first.constant()) && equal.equals("true") ? "" : equal));
        }
        if (arguments.size() == 1 || (owner.equals("java.util.Objects") && arguments.size() == 2)) {
            String isNull = equal(first.constant(), Tracked.NULL);
            Tracked known = switch (owner + "." + method) {
                case "java.util.Objects.isNull" -> computed.is(isNull);
                case "java.util.Objects.nonNull" -> computed.is(not(isNull));
                case "java.util.Objects.requireNonNull" -> first;
                case "java.util.Optional.of" -> first.is(Tracked.ROWS);
                case "java.util.Optional.ofNullable" ->
                    first.is(isNull.isEmpty() ? "" : isNull.equals("true") ? Tracked.NO_ROWS : Tracked.ROWS);
                default -> null;
            };
            if (known != null && first.closure().isEmpty()) {
                return Optional.of(known);
            }
        }
        if (owner.equals("java.util.Optional") && method.equals("empty")) {
            return Optional.of(Tracked.of(Tracked.NO_ROWS));
        } else if (arguments.isEmpty() && method.matches("(int|long|boolean)Value")) {
            return Optional.of(receiver);
        }
        return ofRows(method, receiver, first);
    }

    private static Optional<Tracked> ofRows(String method, Tracked rows, Tracked argument) {
        boolean none = rows.constant().equals(Tracked.NO_ROWS);
        if (!none && !rows.constant().equals(Tracked.ROWS)) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                switch (method) {
                    case "isEmpty" -> Tracked.UNKNOWN.is(String.valueOf(none));
                    case "isPresent", "isNotEmpty" -> Tracked.UNKNOWN.is(String.valueOf(!none));
                    case "size" -> Tracked.UNKNOWN.is(none ? "0" : "");
                    case "next", "hasNext" -> Tracked.UNKNOWN.is(none ? "false" : "");
                    case "orElse" -> none && argument.closure().isEmpty() ? argument : null;
                    default -> none && StatementApis.keepsNoRows(method) ? rows : null;
                });
    }

    private static String equal(String left, String right) {
        if (left.isEmpty() || right.isEmpty()) {
            return "";
        }
        boolean comparable = left.equals(Tracked.NULL)
                || right.equals(Tracked.NULL)
                || !(OBJECTS.contains(left) || OBJECTS.contains(right));
        // Constants of different enums can have the same name, and then no code compares them with ==.
        return comparable ? String.valueOf(left.equals(right)) : "";
    }

    private static String not(String value) {
        return BOOLEANS.contains(value) ? String.valueOf(value.equals("false")) : "";
    }
}
