package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Limit;
import dev.fencing.sql.syntax.clauses.CaseExpression;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Splits a conditional expression into its possible results: the branches of CASE and {@code IF}, the arguments of
 * {@code COALESCE}, or the item of a scalar subquery.
 */
final class StringAlternatives {

    private final TokenCursor code;
    private final Consumer<Limit> exceeded;
    private final List<Range> found = new ArrayList<>();

    private StringAlternatives(TokenCursor code, Consumer<Limit> exceeded) {
        this.code = code;
        this.exceeded = exceeded;
    }

    /**
     * Returns the possible results, flattening nested conditionals and omitting NULL. Returns the expression itself if
     * it is not conditional or has too many results.
     */
    static List<Range> of(TokenCursor code, Range expression, Consumer<Limit> exceeded) {
        StringAlternatives alternatives = new StringAlternatives(code, exceeded);
        alternatives.add(expression, 0);
        if (alternatives.found.size() > Limit.DYNAMIC_ALTERNATIVES.value()) {
            exceeded.accept(Limit.DYNAMIC_ALTERNATIVES);
            return List.of(expression);
        }
        return alternatives.found.isEmpty() ? List.of(expression) : alternatives.found;
    }

    private void add(Range expression, int depth) {
        Range bare = code.withoutParentheses(expression);
        if (found.size() > Limit.DYNAMIC_ALTERNATIVES.value()) {
            return;
        }
        Optional<List<Range>> alternatives = alternatives(bare);
        if (alternatives.isPresent() && depth >= Limit.DYNAMIC_DEPTH.value()) {
            exceeded.accept(Limit.DYNAMIC_DEPTH);
            found.add(bare);
        } else if (alternatives.isPresent()) {
            alternatives.get().forEach(alternative -> add(alternative, depth + 1));
        } else if (!isNull(bare)) {
            found.add(bare);
        }
    }

    private Optional<List<Range>> alternatives(Range bare) {
        int from = bare.from();
        Optional<CaseExpression> conditional = CaseExpression.of(code.part(bare));
        if (conditional.isPresent()) {
            return Optional.of(conditional.get().branches().stream()
                    .map(branch -> code.rangeOf(branch.value()))
                    .toList());
        }
        if (code.is(from, "SELECT")) {
            return Query.of(code.part(bare))
                    .plainSelect()
                    .filter(select -> select.items().size() == 1)
                    .map(select -> List.of(code.rangeOf(select.items().get(0).value())));
        }
        if (code.closing(from + 1) != bare.to() - 1 || !code.is(from + 1, "(")) {
            return Optional.empty();
        }
        List<Range> arguments = code.ranges(from + 2, bare.to() - 1);
        if (code.isAny(from, "COALESCE", "IFNULL", "NVL", "ISNULL")) {
            return Optional.of(arguments);
        }
        return code.is(from, "NVL2") && arguments.size() == 3 ? Optional.of(arguments.subList(1, 3)) : Optional.empty();
    }

    private boolean isNull(Range bare) {
        return bare.to() - bare.from() == 1 && code.is(bare.from(), "NULL");
    }
}
