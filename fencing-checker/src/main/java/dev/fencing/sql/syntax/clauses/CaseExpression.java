package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A CASE expression, or the equivalent call {@code IF(condition, a, b)} or {@code IIF(…)}.
 *
 * @param operand the {@code x} of {@code CASE x WHEN …}; empty for {@code CASE WHEN condition …}
 * @param branches the WHEN branches in order, followed by the ELSE branch if there is one
 */
public record CaseExpression(Optional<Tokens> operand, List<Branch> branches) {

    public CaseExpression {
        branches = List.copyOf(branches);
    }

    /**
     * One {@code WHEN condition THEN value} or {@code ELSE value} of a CASE expression.
     *
     * @param condition what follows WHEN; empty for ELSE
     */
    public record Branch(Optional<Tokens> condition, Tokens value) {}

    /** Parses an expression that is exactly one CASE expression or IF call. Returns empty for anything else. */
    public static Optional<CaseExpression> of(Tokens expression) {
        if (!expression.is(0, "CASE") && !expression.is(0, "IF") && !expression.is(0, "IIF")) {
            return Optional.empty();
        }
        TokenCursor code = TokenCursor.of(expression);
        int last = code.size() - 1;
        if (!code.isBalanced()) {
            return Optional.empty();
        }
        if (code.is(0, "CASE")) {
            return code.groupEnd(0) == last ? parse(code, last) : Optional.empty();
        }
        List<Tokens> arguments = code.endsWithParentheses(1) ? code.split(2, last) : List.of();
        if (arguments.size() != 3) {
            return Optional.empty();
        }
        Branch then = new Branch(Optional.of(arguments.get(0)), arguments.get(1));
        return Optional.of(
                new CaseExpression(Optional.empty(), List.of(then, new Branch(Optional.empty(), arguments.get(2)))));
    }

    /**
     * Returns the branches if the expression has the form {@code CASE WHEN condition THEN … ELSE … END}, so that one
     * branch is always chosen. Returns empty for {@code CASE x WHEN …}, and for a CASE without ELSE, which may also
     * yield NULL.
     */
    public static Optional<List<Branch>> exhaustiveBranches(Tokens expression) {
        return of(expression)
                .filter(parsed -> parsed.operand.isEmpty())
                .map(CaseExpression::branches)
                .filter(branches ->
                        branches.get(branches.size() - 1).condition().isEmpty());
    }

    private static Optional<CaseExpression> parse(TokenCursor code, int end) {
        int at = code.find(1, end, "WHEN");
        Optional<Tokens> operand = at > 1 ? Optional.of(code.part(1, at)) : Optional.empty();
        List<Branch> branches = new ArrayList<>();
        while (code.is(at, "WHEN")) {
            int then = code.find(at, end, "THEN");
            int next = code.find(then, end, "WHEN", "ELSE");
            if (then == end) {
                return Optional.empty();
            }
            branches.add(new Branch(Optional.of(code.part(at + 1, then)), code.part(then + 1, next)));
            at = next;
        }
        if (code.is(at, "ELSE")) {
            branches.add(new Branch(Optional.empty(), code.part(at + 1, end)));
        }
        return branches.isEmpty() ? Optional.empty() : Optional.of(new CaseExpression(operand, branches));
    }
}
