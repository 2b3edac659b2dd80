package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Tokens;
import java.util.Optional;

/**
 * The test {@code operand IS [NOT] TRUE} or {@code operand IS [NOT] FALSE} of a value, such as {@code locked IS TRUE}.
 * {@link BooleanExpression#of} leaves it unparsed, as a {@link BooleanExpression.Opaque}. If the operand is a condition
 * in parentheses, the test is a {@link BooleanExpression.Is} instead.
 */
public record TruthPredicate(Tokens operand, boolean truth, boolean negated) {

    /**
     * Parses one test of a condition, without AND or OR. Returns empty unless it ends with {@code IS [NOT] TRUE} or
     * {@code IS [NOT] FALSE}.
     */
    public static Optional<TruthPredicate> of(Tokens leaf) {
        TokenCursor code = TokenCursor.of(leaf);
        int is = code.find(0, code.size(), "IN", "IS");
        boolean negated = code.is(is + 1, "NOT");
        int value = negated ? is + 2 : is + 1;
        return code.is(is, "IS") && value == code.size() - 1 && code.isAny(value, "TRUE", "FALSE")
                ? Optional.of(new TruthPredicate(code.part(0, is), code.is(value, "TRUE"), negated))
                : Optional.empty();
    }
}
