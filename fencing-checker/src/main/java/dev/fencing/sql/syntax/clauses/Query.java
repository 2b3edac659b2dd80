package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Tokens;
import java.util.List;
import java.util.Optional;

/**
 * A query: an optional WITH clause, and one or more branches joined by set operators.
 *
 * @param tokens the query without enclosing parentheses
 * @param with the common table expressions
 * @param branches the operands of UNION, INTERSECT, EXCEPT and MINUS; each row of a VALUES list is one branch
 * @param hasSetOperator whether the query has a UNION, INTERSECT, EXCEPT or MINUS
 * @param balanced whether all brackets of the query match
 */
public record Query(
        Tokens tokens,
        List<WithClause.CommonTable> with,
        List<Select> branches,
        boolean hasSetOperator,
        boolean balanced) {

    public Query {
        with = List.copyOf(with);
        branches = List.copyOf(branches);
    }

    /**
     * Parses a query, with or without enclosing parentheses. The result has at least one branch; unknown syntax becomes
     * a branch of kind {@link Select.Kind#OPAQUE}.
     */
    public static Query of(Tokens query) {
        TokenCursor code = TokenCursor.of(query);
        return code.parseOnce(Query.class, false, () -> QueryParser.query(code));
    }

    /** Parses the subquery of {@code EXISTS (…)}. Returns empty unless the whole condition has that form. */
    public static Optional<Query> inExists(Tokens condition) {
        TokenCursor code = TokenCursor.of(condition);
        return code.is(0, "EXISTS") && code.endsWithParentheses(1)
                ? Optional.of(of(code.part(1, code.size())))
                : Optional.empty();
    }

    /** Whether a query starts at token index {@code i}, with SELECT, WITH, VALUES or TABLE. */
    public static boolean startsAt(TokenCursor code, int i) {
        return code.isAny(i, "SELECT", "WITH", "VALUES", "TABLE") && !code.isAny(i + 1, ",", ")");
    }

    /** Whether the parenthesis at {@code open} encloses a query, and not a list, an expression or a join. */
    public static boolean isEnclosedAt(TokenCursor code, int open) {
        int i = open + 1;
        for (; code.is(i, "("); i++) {
            int after = code.next(i);
            if (code.closing(i) > 0 && !code.is(after, ")") && !Keywords.startsClause(code, after)) {
                return false;
            }
        }
        return code.is(open, "(") && startsAt(code, i);
    }

    /**
     * Returns the query's branches, such as both sides of a UNION, if the parser understood all of them: each is a
     * SELECT or a VALUES row, and all brackets match. Otherwise returns empty, so that no check relies on them.
     */
    public Optional<List<Select>> knownBranches() {
        for (Select branch : branches) {
            if (branch.kind() != Select.Kind.SELECT && branch.kind() != Select.Kind.ROW) {
                return Optional.empty();
            }
        }
        return balanced ? Optional.of(branches) : Optional.empty();
    }

    /**
     * Returns the query's only SELECT or VALUES row; empty if it has several, as a UNION does, or was not understood
     * (see {@link #knownBranches()}).
     */
    public Optional<Select> onlyBranch() {
        return branches.size() == 1 ? knownBranches().map(all -> all.get(0)) : Optional.empty();
    }

    /** Returns the query's first SELECT or VALUES row. In a UNION, it determines the names of the result columns. */
    public Select first() {
        return branches.get(0);
    }

    /** Returns the query's SELECT if it has no WITH clause and no set operator. */
    public Optional<Select> plainSelect() {
        return with.isEmpty() && !hasSetOperator && first().kind() == Select.Kind.SELECT
                ? Optional.of(first())
                : Optional.empty();
    }
}
