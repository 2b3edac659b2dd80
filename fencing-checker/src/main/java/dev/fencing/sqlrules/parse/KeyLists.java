package dev.fencing.sqlrules.parse;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.Writes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Recognises a write that selects its rows by a list of bound values, as in {@code WHERE sku IN (:skus)}. */
public final class KeyLists {

    private KeyLists() {}

    /** Whether the text updates or deletes such a list of rows in a table with an epoch column. */
    public static boolean in(ParsedSql sql, Declarations declarations) {
        return sql.writes().stream()
                .anyMatch(write -> Target.tableOf(write)
                        .flatMap(declarations::fenced)
                        .filter(table -> table.hasEpochColumn()
                                && write instanceof Write.UpdateOrDelete
                                && hasList(write, table))
                        .isPresent());
    }

    /** In {@code sku = ? AND state IN (?, ?)}, the list only restricts one row. Any column may be the key. */
    private static boolean hasList(Write write, FencedTable table) {
        Set<String> assigned =
                Writes.assignments(write).stream().map(Assignment::column).collect(Collectors.toSet());
        List<TokenCursor> tests = new ArrayList<>();
        // Query builders put every condition in parentheses.
        for (Deque<Tokens> pending = new ArrayDeque<>(Condition.partsOf(write)); !pending.isEmpty(); ) {
            for (Tokens conjunct : BooleanExpression.conjuncts(pending.pop())) {
                TokenCursor test = TokenCursor.of(conjunct);
                if (test.size() > 2 && test.endsWithParentheses(0)) {
                    pending.push(test.part(1, test.size() - 1));
                } else {
                    tests.add(test);
                }
            }
        }
        return (tests.stream().anyMatch(test -> isList(test, assigned)) || joinsArray(TokenCursor.of(write.at())))
                && tests.stream().noneMatch(test -> maySelectOneRow(test, table));
    }

    /** A list for a column that the statement sets holds old values, such as the states that may be left. */
    private static boolean isList(TokenCursor test, Set<String> assigned) {
        int operator = test.find(0, test.size(), "IN", "=");
        if (operator < 1 || !test.isName(operator - 1) || test.is(operator - 1, "NOT")) {
            return false;
        }
        if (assigned.contains(test.lowerCase(operator - 1))) {
            return false;
        }
        if (test.is(operator, "=")) {
            return test.is(operator + 1, "ANY") && isBound(test, operator + 3);
        }
        int first = test.is(operator + 1, "(") ? operator + 2 : operator + 1;
        // Even a single parameter may stand for a collection, which the library expands.
        return test.is(operator, "IN") && isBound(test, first);
    }

    private static boolean joinsArray(TokenCursor statement) {
        return IntStream.range(0, statement.size())
                .anyMatch(i -> statement.is(i, "UNNEST") && isBound(statement, i + 2));
    }

    private static boolean maySelectOneRow(TokenCursor test, FencedTable table) {
        int equals = test.find(0, test.size(), "=");
        return equals > 0
                && test.is(equals, "=")
                && (isBound(test, equals + 1) || isBound(test, equals - 1))
                && IntStream.range(0, test.size())
                        .noneMatch(i -> test.isName(i) && test.lowerCase(i).equals(table.epochColumn()));
    }

    private static boolean isBound(TokenCursor code, int i) {
        return code.isKind(i, TokenKind.PARAMETER) || code.isKind(i, TokenKind.HOLE);
    }
}
