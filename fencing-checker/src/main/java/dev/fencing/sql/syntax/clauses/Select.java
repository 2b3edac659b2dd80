package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One branch of a query, divided into its clauses. A branch is a SELECT, which may be an operand of UNION or another
 * set operator, or one row of a VALUES list. A missing clause has no tokens.
 *
 * @param tokens the branch without enclosing parentheses; for a row, its whole VALUES list
 * @param modifiers what precedes the select list, such as DISTINCT and {@code TOP n}
 * @param into the targets of INTO, whether it follows the select list or ends the query
 * @param where the condition, without the keyword
 * @param tail all clauses after the condition: grouping, order, limit and locks
 */
public record Select(
        Kind kind,
        Tokens tokens,
        Tokens modifiers,
        List<SelectItem> items,
        Tokens into,
        FromClause from,
        Tokens where,
        Tokens tail) {

    public Select {
        items = List.copyOf(items);
    }

    /** Whether a branch of a query is a SELECT, a VALUES row or something else. */
    public enum Kind {
        SELECT,
        /** One row of a VALUES list. Its values are the {@code items}, and all clauses are empty. */
        ROW,
        /** {@code TABLE t}, which is parsed as {@code SELECT * FROM t}. */
        TABLE,
        /**
         * Anything else, such as a write or a nested UNION. It is not divided into clauses; only {@code tokens} is set.
         */
        OPAQUE
    }

    /**
     * Parses the SELECT whose keyword is at {@code at}, inside any statement or routine. It ends at a set operator, a
     * semicolon, the next SELECT or the enclosing parenthesis.
     */
    public static Select at(TokenCursor code, int at) {
        int end = at + 1;
        while (end < code.size()
                && !code.isAny(end, ";", ")")
                && !(code.is(end, "SELECT") && code.mayBeKeyword(end))
                && !Keywords.isSetOperator(code, end)) {
            end = code.next(end);
        }
        return Query.of(code.part(at, end)).first();
    }

    /**
     * Returns the index at which the select list begins, after modifiers such as DISTINCT and {@code TOP n}.
     *
     * @param at the index of the keyword SELECT
     */
    public static int startOfList(TokenCursor code, int at) {
        return QueryParser.afterModifiers(code, at + 1);
    }

    /** Returns every SELECT of a statement in source order, including subqueries and common table expressions. */
    public static List<Select> allIn(Tokens statement) {
        TokenCursor code = TokenCursor.of(statement);
        List<Select> selects = new ArrayList<>();
        for (int i = 0; i < code.size(); i++) {
            if ((code.is(i, "SELECT") && code.mayBeKeyword(i)) || (i == 0 && code.is(0, "FROM"))) {
                selects.add(at(code, i));
            }
        }
        return selects;
    }

    /** Creates a branch for one row of a VALUES list. {@code tokens} is only used as its position in the statement. */
    public static Select row(Tokens tokens, List<Tokens> values) {
        return withoutClauses(Kind.ROW, tokens, SelectItem.unnamed(values));
    }

    static Select withoutClauses(Kind kind, Tokens tokens, List<SelectItem> items) {
        Tokens none = tokens.part(0, 0);
        return new Select(kind, tokens, none, items, none, new FromClause(none, List.of()), none, none);
    }

    /** Returns a copy with the given expressions as its select list. */
    public Select withValues(List<Tokens> values) {
        return new Select(kind, tokens, modifiers, SelectItem.unnamed(values), into, from, where, tail);
    }

    /**
     * Whether the select list contains {@code *} or {@code t.*}. The n-th item then need not be the n-th result column.
     */
    public boolean hasStar() {
        return items.stream().anyMatch(SelectItem::isStar);
    }

    /**
     * Returns the expression of each result column, without aliases. Returns an empty list if the columns are unknown,
     * because an item is {@code *} or is empty. As an exception, {@code SELECT * FROM unnest(:skus, :epochs)} yields
     * the arguments of {@code unnest}, one per column.
     */
    public List<Tokens> values() {
        List<Tokens> values = new ArrayList<>(items.size());
        for (SelectItem item : items) {
            if (item.isStar() || item.value().isEmpty()) {
                return unnestedArrays();
            }
            values.add(item.value());
        }
        return values;
    }

    private List<Tokens> unnestedArrays() {
        return from.onlySource()
                .filter(source -> source.kind() == TableSource.Kind.FUNCTION
                        && source.tokens().is(0, "UNNEST")
                        && !source.hasHint("ORDINALITY"))
                .map(source ->
                        TokenCursor.of(source.body()).split(0, source.body().size()))
                .orElse(List.of());
    }

    public boolean isDistinct() {
        return TokenCursor.of(modifiers).find(0, modifiers.size(), "DISTINCT", "DISTINCTROW") < modifiers.size();
    }

    public boolean hasTop() {
        return TokenCursor.of(modifiers).find(0, modifiers.size(), "TOP") < modifiers.size();
    }

    /** Returns the clauses after the WHERE condition, such as GROUP BY and FOR UPDATE, each including its keyword. */
    public List<Tokens> clauses() {
        TokenCursor code = TokenCursor.of(tail);
        List<Tokens> clauses = new ArrayList<>();
        for (int start = 0; start < code.size(); ) {
            int end = Keywords.nextClause(code, start + 1, code.size());
            clauses.add(code.part(start, end));
            start = end;
        }
        return clauses;
    }

    /** Returns the first of the {@link #clauses()} that begins with one of the keywords, such as GROUP or LIMIT. */
    public Optional<Tokens> clause(String... keywords) {
        return clauses().stream()
                .filter(clause -> TokenCursor.of(clause).isAny(0, keywords))
                .findFirst();
    }

    /** Returns the {@link #clauses()} that only limit the number of rows, such as {@code LIMIT 1}. */
    public List<LimitClause> limits() {
        return clauses().stream()
                .flatMap(clause -> LimitClause.of(clause).stream())
                .toList();
    }

    /** Returns the locking clauses. SQL Server locks by {@linkplain TableSource#hasHint table hints} instead. */
    public List<LockClause> locks() {
        return clauses().stream()
                .flatMap(clause -> LockClause.of(clause).stream())
                .toList();
    }

    /** Returns the names of the result's columns, unless it has a star. That of an unnamed one is empty. */
    public Optional<List<String>> columnNames() {
        return hasStar()
                ? Optional.empty()
                : Optional.of(
                        items().stream().map(item -> item.name().orElse("")).toList());
    }
}
