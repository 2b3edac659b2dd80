package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Divides a query at UNION and the other set operators, and each SELECT into its clauses. */
final class QueryParser {

    private QueryParser() {}

    static Query query(TokenCursor code) {
        Range query = code.withoutParentheses(new Range(0, code.size()));
        Optional<WithClause> with = WithClause.at(code, query.from(), query.to());
        Range body = code.withoutParentheses(new Range(with.map(WithClause::end).orElse(query.from()), query.to()));
        List<Select> branches = new ArrayList<>();
        int start = body.from();
        int end = nextSetOperator(code, start, body.to());
        boolean hasSetOperator = end < body.to();
        while (true) {
            addBranches(code, code.withoutParentheses(new Range(start, end)), branches);
            if (end == body.to()) {
                break;
            }
            start = code.isAny(end + 1, "ALL", "DISTINCT") ? end + 2 : end + 1;
            end = nextSetOperator(code, start, body.to());
        }
        return new Query(
                code.part(query),
                with.map(WithClause::tables).orElse(List.of()),
                branches,
                hasSetOperator,
                code.isBalanced());
    }

    private static int nextSetOperator(TokenCursor code, int from, int to) {
        return code.findFirst(from, to, i -> Keywords.isSetOperator(code, i));
    }

    private static void addBranches(TokenCursor code, Range branch, List<Select> into) {
        int from = branch.from();
        int to = branch.to();
        Tokens tokens = code.part(branch);
        boolean simple = from < to && nextSetOperator(code, from, to) == to;
        if (simple && code.isAny(from, "SELECT", "FROM")) {
            into.add(select(TokenCursor.of(tokens)));
            return;
        }
        if (simple && code.is(from, "TABLE")) {
            into.add(table(TokenCursor.of(tokens)));
            return;
        }
        if (simple && code.is(from, "VALUES")) {
            ValueRows values = ValueRows.at(code, from + 1, to);
            values.rows().forEach(row -> into.add(Select.row(tokens, row)));
            if (values.end() == to && !values.rows().isEmpty()) {
                return;
            }
        }
        into.add(Select.withoutClauses(Select.Kind.OPAQUE, tokens, List.of()));
    }

    private static Select select(TokenCursor code) {
        int size = code.size();
        // A query on entities may omit its select list.
        boolean hasList = code.is(0, "SELECT");
        int list = hasList ? afterModifiers(code, 1) : 0;
        int listEnd = hasList ? endOfList(code, list) : 0;
        int from = code.is(listEnd, "BULK") ? Math.min(listEnd + 2, size) : listEnd;
        Tokens into = code.part(from, from);
        if (code.is(from, "INTO")) {
            int end = endOfList(code, from + 1);
            into = code.part(from + 1, end);
            from = end;
        }
        int where = code.is(from, "FROM") ? Keywords.nextClause(code, from + 1, size) : from;
        int tail = code.is(where, "WHERE") ? Keywords.endOfCondition(code, where + 1, size) : where;
        int lateInto = code.find(tail, size, "INTO");
        if (into.isEmpty() && lateInto < size) {
            into = code.part(lateInto + 1, Keywords.nextClause(code, lateInto + 1, size));
        }
        return new Select(
                Select.Kind.SELECT,
                code.tokens(),
                code.part(Math.min(1, list), list),
                SelectItem.listOf(code.part(list, listEnd)),
                into,
                FromClause.of(code.part(from + 1, where)),
                code.part(where + 1, tail),
                code.part(tail, size));
    }

    private static Select table(TokenCursor code) {
        int tail = Keywords.nextClause(code, 1, code.size());
        Tokens none = code.part(0, 0);
        Token keyword = code.get(0);
        Tokens star =
                code.part(0, 1).standingFor(List.of(new Token(TokenKind.SYMBOL, keyword.start(), keyword.end(), "*")));
        return new Select(
                Select.Kind.TABLE,
                code.tokens(),
                none,
                SelectItem.unnamed(List.of(star)),
                none,
                FromClause.of(code.part(1, tail)),
                none,
                code.part(tail, code.size()));
    }

    static int afterModifiers(TokenCursor code, int from) {
        int i = from;
        while (true) {
            if (code.isAny(i, "ALL", "DISTINCT", "DISTINCTROW", "HIGH_PRIORITY", "STRAIGHT_JOIN", "SQL_NO_CACHE")) {
                i = code.is(i + 1, "ON") && code.closing(i + 2) > 0 ? code.next(i + 2) : i + 1;
            } else if (Keywords.afterTop(code, i) > i) {
                i = Keywords.afterTop(code, i);
            } else {
                return i;
            }
        }
    }

    private static int endOfList(TokenCursor code, int from) {
        // A word such as OFFSET may also be a column alias, as in SELECT n offset FROM t. So it ends the select list
        // only if no FROM follows.
        int firstClause = code.size();
        for (int i = from; i < code.size(); i = code.next(i)) {
            if (startsFrom(code, i)) {
                return i;
            }
            if (Keywords.startsClause(code, i)) {
                firstClause = Math.min(firstClause, i);
                if (!code.isAny(i, "LIMIT", "OFFSET", "WINDOW", "QUALIFY", "OPTION")) {
                    break;
                }
            }
        }
        return firstClause;
    }

    /** Whether a FROM clause starts at {@code i}. The FROM of {@code IS [NOT] DISTINCT FROM} does not count. */
    private static boolean startsFrom(TokenCursor code, int i) {
        return code.is(i, "FROM")
                && code.mayBeKeyword(i)
                && !(code.is(i - 1, "DISTINCT") && code.isAny(i - 2, "IS", "NOT"));
    }
}
