package dev.fencing.sqlrules.parse;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the bare names that a query compares with an attribute or assigns to it. HQL gives them its type. */
public final class AttributeOperands {

    private static final String[] COMPARISONS = {"=", "<>", "!=", "<", "<=", ">", ">="};

    private AttributeOperands() {}

    /** Returns the offsets of those names in the text. {@code attribute} is in lower case. */
    public static Set<Integer> of(ParsedSql sql, String attribute) {
        Tokens query = sql.tokens();
        TokenCursor cursor = TokenCursor.of(query);
        List<Integer> operands = new ArrayList<>();
        for (int at = 0; at < query.size(); at++) {
            if (!cursor.isName(at) || !cursor.lowerCase(at).equals(attribute)) {
                continue;
            }
            int start = query.is(at - 1, ".") ? at - 2 : at;
            int in = query.is(at + 1, "NOT") ? at + 2 : at + 1;
            if (query.isAny(start - 1, COMPARISONS)) {
                operands.add(start - 2);
            } else if (query.is(start - 1, "CASE")) {
                operands.addAll(inCase(cursor, start - 1, "WHEN"));
            } else if (query.isAny(at + 1, COMPARISONS)) {
                operands.addAll(query.is(at + 2, "CASE") ? inCase(cursor, at + 2, "THEN", "ELSE") : List.of(at + 2));
            } else if (query.is(in, "IN") && query.is(in + 1, "(")) {
                cursor.ranges(in + 2, cursor.groupEnd(in + 1)).forEach(item -> operands.add(item.from()));
            }
        }
        return operands.stream()
                .filter(at ->
                        cursor.isKind(at, TokenKind.WORD) && !query.is(at - 1, ".") && !query.isAny(at + 1, ".", "("))
                .map(at -> query.get(at).start())
                .collect(Collectors.toSet());
    }

    /** Returns the positions after the given keywords of one CASE expression. */
    private static List<Integer> inCase(TokenCursor cursor, int start, String... keywords) {
        List<Integer> found = new ArrayList<>();
        for (int at = start + 1; at < cursor.groupEnd(start); at = cursor.next(at)) {
            if (cursor.isAny(at, keywords)) {
                found.add(at + 1);
            }
        }
        return found;
    }
}
