package dev.fencing.sqlrules.fix;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sqlrules.parse.SortedLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Locates the clauses and tokens of one statement, so that a fix can insert text at the right offsets. */
record StatementLayout(Tokens tokens, TokenCursor cursor) {

    /** The keywords that can follow a WHERE clause. A new WHERE clause can be inserted directly before them. */
    private static final List<String> AFTER_WHERE = List.of("RETURNING", "ORDER", "LIMIT", "OPTION");

    static StatementLayout of(Tokens statement) {
        return new StatementLayout(statement, TokenCursor.of(statement));
    }

    /**
     * Returns the index of the first token that starts at or after the text offset {@code offset}, or the number of
     * tokens if there is none.
     */
    int indexAt(int offset) {
        return SortedLists.lowerBound(tokens.list(), Token::start, offset);
    }

    /** Returns the text offset after the token that precedes the one at {@code index}. */
    int endBefore(int index) {
        return tokens.get(index - 1).end();
    }

    /** Whether the token directly before {@code part} is the keyword {@code word}. */
    boolean precedes(String word, Tokens part) {
        return !part.isEmpty() && tokens.is(indexAt(part.start()) - 1, word);
    }

    /**
     * Returns the index of the token after {@code index}. If a parenthesis or CASE expression starts at {@code index},
     * all of it is skipped.
     */
    int next(int index) {
        return cursor.next(index);
    }

    /**
     * Returns the index of the parenthesis that closes the one at {@code index}, or a negative number if there is none.
     */
    int closing(int index) {
        return tokens.is(index, "(") ? cursor.closing(index) : -1;
    }

    /** Returns the token indexes at which a keyword occurs outside parentheses and CASE expressions. */
    List<Integer> indexesOf(String word) {
        List<Integer> indexes = new ArrayList<>();
        for (int i = 0; i < tokens.size(); i = next(i)) {
            if (tokens.is(i, word)) {
                indexes.add(i);
            }
        }
        return indexes;
    }

    /**
     * Whether one of the words occurs outside parentheses, from token index {@code from} up to but excluding
     * {@code to}.
     */
    boolean has(int from, int to, String... words) {
        return cursor.findFirst(from, to, i -> tokens.isAny(i, words)) < to;
    }

    /**
     * Returns the offset at which an assignment ends, given the offset {@code offset} at which its value ends. They
     * differ in {@code SET (a, b) = (1, 2)}, where the assignment ends after the closing parenthesis.
     */
    int endOfAssignment(int offset) {
        int next = indexAt(offset);
        return tokens.is(next, ")") ? tokens.get(next).end() : offset;
    }

    /**
     * Whether a WHERE clause can be inserted at the offset {@code offset}: the statement ends there, or continues with
     * a clause such as RETURNING.
     */
    boolean endsBeforeWhere(int offset) {
        int next = indexAt(offset);
        return next >= tokens.size() || AFTER_WHERE.stream().anyMatch(word -> tokens.is(next, word));
    }

    /** Returns a name as the statement first spells it, with its quotes and letter case. */
    Optional<String> spelled(String name) {
        return tokens.list().stream()
                .filter(t -> t.isName() && t.value().equalsIgnoreCase(name))
                .findFirst()
                .map(this::written);
    }

    String written(Token token) {
        return tokens.text().shown(token.start(), token.end());
    }

    boolean isNamed(int index, String name) {
        return cursor.isName(index) && tokens.get(index).value().equalsIgnoreCase(name);
    }

    boolean isParameter(int index) {
        return cursor.isKind(index, TokenKind.PARAMETER);
    }
}
