package dev.fencing.java.flow.results;

import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.types.Constants;
import dev.fencing.java.program.types.Exceptions;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Constant folding of comparisons and type tests. */
final class ComparisonFolding {

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,9}");
    private static final Map<String, String> MIRRORED =
            Map.of("<", ">", "<=", ">=", ">", "<", ">=", "<=", "==", "==", "!=", "!=");

    private ComparisonFolding() {}

    static boolean isComparison(String operator) {
        return MIRRORED.containsKey(operator);
    }

    static RejectionFact compare(RejectionFact left, String operator, RejectionFact right) {
        if (right.dependence().compareTo(left.dependence()) > 0) {
            return compare(right, MIRRORED.getOrDefault(operator, operator), left);
        }
        Optional<Integer> bound = number(right.constant());
        boolean sameForEveryCount = right.constant().equals("null")
                || bound.filter(n -> n < 0 || (n == 0 && (operator.equals("<") || operator.equals(">="))))
                        .isPresent();
        if (left.isCount() && sameForEveryCount) {
            return RejectionFact.UNRELATED;
        }
        if (left.equals(RejectionFact.SUM)
                && bound.filter(n -> n == 0 || (n == 1 && operator.matches("<|>=")))
                        .isPresent()) {
            return RejectionFact.ANY_APPLIED;
        }
        // A count that must equal a computed number falls short of it.
        if (left.summed().equals(RejectionFact.SUM)
                && right.equals(RejectionFact.UNRELATED)
                && operator.matches("[!=]=")) {
            return left.with(holds(-1, operator));
        }
        if (left.constant().equals(RejectionFact.POSITIVE)) {
            return right.constant().equals("0") ? left.with(holds(1, operator)) : RejectionFact.UNRELATED;
        }
        Optional<Integer> value = number(left.constant());
        if (value.isPresent() && bound.isPresent()) {
            return left.with(holds(value.get().compareTo(bound.get()), operator));
        }
        boolean comparable = left.dependence() != RejectionFact.Dependence.NONE
                && value.isEmpty()
                && bound.isEmpty()
                && !left.constant().isEmpty()
                && !right.constant().isEmpty()
                && (!left.constant().startsWith("<") || right.constant().equals("null"))
                && (operator.equals("==") || operator.equals("!="));
        return comparable ? left.with(holds(left.constant().compareTo(right.constant()), operator)) : left.with("");
    }

    static RejectionFact instanceOf(RejectionFact value, String type) {
        String name = Names.simple(type);
        if (value.constant().startsWith(RejectionFact.EXCEPTION)) {
            return value.with(Exceptions.catches(name, value.constant().substring(RejectionFact.EXCEPTION.length())));
        }
        return value.constant().equals(RejectionFact.OUTCOME) ? value.with(name.equals("FencedOut")) : value.with("");
    }

    private static Optional<Integer> number(String constant) {
        return NUMBER.matcher(constant).matches() ? Optional.of(Integer.valueOf(constant)) : Optional.empty();
    }

    private static boolean holds(int order, String operator) {
        return Constants.compare(order, operator).orElseThrow();
    }
}
