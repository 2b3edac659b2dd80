package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Tokens;
import java.util.List;
import java.util.Optional;

/**
 * The test {@code operand [NOT] IN (…)}. {@link BooleanExpression#of} leaves it unparsed, as a
 * {@link BooleanExpression.Opaque}.
 *
 * @param list the values or the subquery, including the parentheses
 */
public record InPredicate(Tokens operand, Tokens list, boolean negated) {

    /** Parses one test of a condition, without AND or OR. Returns empty unless it is exactly {@code a [NOT] IN (…)}. */
    public static Optional<InPredicate> of(Tokens leaf) {
        TokenCursor code = TokenCursor.of(leaf);
        int in = code.find(0, code.size(), "IN", "IS");
        if (!code.is(in, "IN") || !code.endsWithParentheses(in + 1)) {
            return Optional.empty();
        }
        boolean negated = code.is(in - 1, "NOT");
        return Optional.of(
                new InPredicate(code.part(0, negated ? in - 1 : in), code.part(in + 1, code.size()), negated));
    }

    /** Returns the listed values; empty if the parentheses contain a subquery. */
    public Optional<List<Tokens>> values() {
        TokenCursor code = TokenCursor.of(list);
        return Query.startsAt(code, 1) ? Optional.empty() : Optional.of(code.split(1, code.size() - 1));
    }
}
