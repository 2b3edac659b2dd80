package dev.fencing.sql.proof;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The text of a SQL expression, simplified so that JSqlParser can parse it. Named parameters such as {@code :p3}
 * replace bind parameters of any style, text that is known only at run time, subqueries and deeply nested parts.
 */
public record SimplifiedExpression(Tokens tokens, String text) {

    /**
     * Limits the size of an expression that is passed to JSqlParser. Real epoch expressions stay within 64 tokens and 4
     * levels of nesting; within those limits, the slowest measured parse took 64 ms.
     */
    private static final int MAX_TOKENS = 64;

    private static final int MAX_LENGTH = 2_000;
    private static final int MAX_DEPTH = 4;
    private static final Set<String> UNSUPPORTED =
            Set.of("CASE", "AND", "OR", "NOT", "<", "<=", "=", "<>", "!=", ">=", ">", "LIKE", "OVER", "ESCAPE");

    private static final Pattern NAME = Pattern.compile("[phvqo]\\d{1,9}");

    /**
     * Simplifies a SQL expression for JSqlParser. Returns null if the expression is malformed or too long, or uses
     * syntax that the proofs do not need, such as CASE or LIKE.
     */
    static @Nullable SimplifiedExpression render(Tokens tokens) {
        TokenCursor cursor = TokenCursor.of(tokens);
        if (!cursor.isBalanced()) {
            return null;
        }
        StringBuilder text = new StringBuilder();
        int pieces = 0;
        Deque<Integer> groupEnds = new ArrayDeque<>();
        int i = 0;
        while (i < tokens.size()) {
            if (++pieces > MAX_TOKENS || text.length() > MAX_LENGTH || isUnsupported(tokens, i)) {
                return null;
            }
            if (isIncoming(tokens, i)) {
                append(text, "v", i);
                i += 4;
            } else if (cursor.groupEnd(i) > 0 && (Query.startsAt(cursor, i + 1) || groupEnds.size() == MAX_DEPTH)) {
                text.append('(');
                append(text, Query.startsAt(cursor, i + 1) ? "q" : "o", i);
                text.append(')');
                i = cursor.next(i);
            } else {
                if (cursor.groupEnd(i) > 0) {
                    groupEnds.push(cursor.groupEnd(i));
                } else if (!groupEnds.isEmpty() && groupEnds.getFirst() == i) {
                    groupEnds.pop();
                }
                append(text, tokens, i);
                i++;
            }
        }
        return new SimplifiedExpression(tokens, text.toString());
    }

    /**
     * Maps a parameter name that {@link #render} generated, such as {@code p3}, back to the part of the original SQL
     * that it replaced.
     */
    Term term(String name) {
        if (!NAME.matcher(name).matches()) {
            return new Term.Other();
        }
        int index = Integer.parseInt(name.substring(1));
        return switch (name.charAt(0)) {
            case 'p' -> new Term.Parameter(tokens.get(index));
            case 'h' -> new Term.Hole(tokens.get(index));
            case 'v' -> new Term.Incoming(tokens.get(index + 2).lowerCase());
            case 'q' -> new Term.Query();
            default -> new Term.Other();
        };
    }

    private static void append(StringBuilder text, Tokens tokens, int index) {
        Token token = tokens.get(index);
        switch (token.kind()) {
            case PARAMETER -> append(text, "p", index);
            case HOLE -> append(text, "h", index);
            case STRING -> spaced(text, "'" + token.value().replace("'", "''") + "'");
            case QUOTED_NAME -> spaced(text, "\"" + token.value().replace("\"", "\"\"") + "\"");
            case WORD, NUMBER, SYMBOL, UNTERMINATED -> spaced(text, token.value());
        }
    }

    private static void append(StringBuilder text, String kind, int index) {
        spaced(text, ":" + kind + index);
    }

    private static void spaced(StringBuilder text, String piece) {
        char before = text.length() == 0 ? ' ' : text.charAt(text.length() - 1);
        boolean tight = before == '.' || before == '(' || piece.equals(".") || piece.equals("(");
        text.append(tight ? "" : " ").append(piece);
    }

    /**
     * Whether the tokens from index {@code i} on are MySQL's {@code VALUES(column)} or MariaDB's {@code VALUE(column)},
     * the value that an upsert tried to insert.
     */
    private static boolean isIncoming(Tokens tokens, int i) {
        return (tokens.is(i, "VALUES") || tokens.is(i, "VALUE"))
                && tokens.is(i + 1, "(")
                && i + 3 < tokens.size()
                && tokens.get(i + 2).isName()
                && tokens.is(i + 3, ")");
    }

    /**
     * Whether the token at index {@code i} keeps the expression from being passed to JSqlParser. Either the proofs do
     * not need its syntax (CASE, LIKE), or JSqlParser would misread it (Oracle's outer join mark {@code (+)}, a stray
     * colon).
     */
    private static boolean isUnsupported(Tokens tokens, int i) {
        Token token = tokens.get(i);
        if (UNSUPPORTED.contains(token.upperCase()) && token.kind() != TokenKind.STRING) {
            return true;
        }
        boolean outerJoin = tokens.is(i, "(") && tokens.is(i + 1, "+") && tokens.is(i + 2, ")");
        boolean colon = token.value().startsWith(":") && !token.is("::") && token.kind() != TokenKind.STRING;
        return outerJoin || (colon && token.kind() != TokenKind.PARAMETER) || token.kind() == TokenKind.UNTERMINATED;
    }
}
