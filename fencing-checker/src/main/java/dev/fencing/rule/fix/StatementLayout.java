package dev.fencing.rule.fix;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.TokenCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where the clauses of one statement stand, as far as text is to be put between them. */
final class StatementLayout {

    /** Words that may stand behind a condition, so that one may be put in front of them. */
    private static final List<String> BEHIND_WHERE = List.of("RETURNING", "ORDER", "LIMIT", "OPTION");

    private final Tokens statement;
    private final TokenCursor cursor;

    private StatementLayout(Tokens statement) {
        this.statement = statement;
        this.cursor = TokenCursor.of(statement);
    }

    static StatementLayout of(Tokens statement) {
        return new StatementLayout(statement);
    }

    Tokens tokens() {
        return statement;
    }

    /** The token that begins at or behind the place in the text; the statement's size if none does. */
    int indexAt(int place) {
        int low = 0;
        int high = statement.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (statement.get(middle).start() < place) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Whether the word stands directly before the part. */
    boolean precedes(String word, Tokens part) {
        return !part.isEmpty() && statement.is(indexAt(part.start()) - 1, word);
    }

    /** The token behind the one at {@code index}, or behind the parenthesis or CASE that begins there. */
    int next(int index) {
        return cursor.next(index);
    }

    /** Where the parenthesis that opens at {@code index} closes; negative if none does. */
    int closing(int index) {
        return statement.is(index, "(") ? cursor.closing(index) : -1;
    }

    /** The places of a word outside parentheses. */
    List<Integer> places(String word) {
        List<Integer> places = new ArrayList<>();
        for (int i = 0; i < statement.size(); i = next(i)) {
            if (statement.is(i, word)) {
                places.add(i);
            }
        }
        return places;
    }

    boolean isAny(int index, String... words) {
        return Stream.of(words).anyMatch(word -> statement.is(index, word));
    }

    /** Whether one of the words stands between two places outside parentheses. */
    boolean has(int from, int to, String... words) {
        for (int i = from; i < to; i = next(i)) {
            if (isAny(i, words)) {
                return true;
            }
        }
        return false;
    }

    /** The place behind a value, or behind the row that it ends: {@code SET (a, b) = (1, 2)}. */
    int behindRow(int place) {
        int next = indexAt(place);
        return statement.is(next, ")") ? statement.get(next).end() : place;
    }

    /** Whether a condition may be put behind {@code place}: nothing follows, or only what follows conditions. */
    boolean endsBeforeWhere(int place) {
        int next = indexAt(place);
        return next >= statement.size() || BEHIND_WHERE.stream().anyMatch(word -> statement.is(next, word));
    }

    /** A name as it stands in the statement, with its quotes and in its case. */
    Optional<String> spelled(String name) {
        return statement.list().stream()
                .filter(t -> t.isName() && t.value().equalsIgnoreCase(name))
                .findFirst()
                .map(this::written);
    }

    String written(Token token) {
        return statement.text().chars().substring(token.start(), token.end());
    }

    boolean isNamed(int index, String name) {
        return index >= 0
                && index < statement.size()
                && statement.get(index).isName()
                && statement.get(index).value().equalsIgnoreCase(name);
    }

    boolean isParameter(int index) {
        return index >= 0 && index < statement.size() && statement.get(index).kind() == TokenKind.PARAMETER;
    }
}
