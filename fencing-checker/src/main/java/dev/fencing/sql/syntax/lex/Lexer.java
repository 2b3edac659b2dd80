package dev.fencing.sql.syntax.lex;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Limit;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenList;
import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Splits SQL text into tokens. */
public final class Lexer {

    /**
     * One string for each ASCII character. About half of all tokens are one character long, and share these strings
     * instead of allocating their own.
     */
    private static final String[] SINGLE_CHARACTERS =
            IntStream.range(0, 128).mapToObj(Character::toString).toArray(String[]::new);

    private Lexer() {}

    /** Returns all tokens of a text. Only white space and comments are left out. */
    public static Tokens tokens(SqlText text, Dialect dialect) {
        return new Tokens(text, list(text.text(), 0, text.length(), dialect));
    }

    /** Returns whether a character occurs outside comments. Uses constant memory. */
    public static boolean occursInCode(char wanted, SqlText text, Dialect dialect) {
        Scanner scanner = new Scanner(text.text(), 0, text.length(), dialect);
        int at = text.text().indexOf(wanted);
        while (at >= 0 && scanner.next()) {
            if (at < scanner.start) {
                at = text.text().indexOf(wanted, scanner.start);
            }
            if (at >= 0 && at < scanner.end) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the size limit, if any, that tokens created by {@link #lazily} exceed, without creating the tokens.
     * Returns empty for tokens that were created in another way.
     */
    public static Optional<Limit> exceeded(Tokens tokens) {
        return tokens.list() instanceof TokenList list && list.source().orElse(null) instanceof Range range
                ? exceeded(tokens.text(), range.start, range.end, range.dialect)
                : Optional.empty();
    }

    /** Returns the size limit that a range exceeds, without creating its tokens. */
    public static Optional<Limit> exceeded(SqlText text, int from, int to, Dialect dialect) {
        if (to - from <= Limit.STATEMENT_TOKENS.value()) {
            return Optional.empty();
        }
        if (to - from > Limit.STATEMENT_LENGTH.value()) {
            return Optional.of(Limit.STATEMENT_LENGTH);
        }
        Scanner scanner = new Scanner(text.text(), from, to, dialect);
        for (int count = 1; scanner.next(); count++) {
            if (count > Limit.STATEMENT_TOKENS.value()) {
                return Optional.of(Limit.STATEMENT_TOKENS);
            }
        }
        return Optional.empty();
    }

    /** Returns the tokens between two offsets, which are lexed on first access. */
    public static Tokens lazily(SqlText text, int from, int to, Dialect dialect) {
        return new Tokens(text, TokenList.lazy(new Range(text.text(), from, to, dialect)));
    }

    /** Returns the dialect that was passed to {@link #lazily}, which can change within a script. */
    public static Dialect dialectOf(Tokens tokens, Dialect otherwise) {
        return tokens.list() instanceof TokenList list && list.source().orElse(null) instanceof Range range
                ? range.dialect
                : otherwise;
    }

    public static List<Token> list(String text, int from, int to, Dialect dialect) {
        List<Token> tokens = new ArrayList<>();
        Scanner scanner = new Scanner(text, from, to, dialect);
        while (scanner.next()) {
            tokens.add(token(text, scanner, dialect));
        }
        return tokens;
    }

    private static Token token(String text, Scanner at, Dialect dialect) {
        String value = switch (at.kind) {
            case WORD, NUMBER, SYMBOL, HOLE, UNTERMINATED -> verbatim(text, at.start, at.end);
            case QUOTED_NAME, STRING -> StringContents.value(text, at.start, at.end, dialect);
            case PARAMETER -> parameterName(text, at.start, at.end);
        };
        return new Token(at.kind, at.start, at.end, value);
    }

    private static String verbatim(String text, int start, int end) {
        char first = text.charAt(start);
        return end - start == 1 && first < SINGLE_CHARACTERS.length
                ? SINGLE_CHARACTERS[first]
                : text.substring(start, end);
    }

    /**
     * Strips the markers from a parameter: {@code :'epoch'}, {@code #{epoch,jdbcType=BIGINT}} and {@code @epoch} all
     * give {@code epoch}.
     */
    private static String parameterName(String text, int start, int end) {
        if (text.charAt(start) == '%') {
            return text.substring(start + 2, end - 2);
        }
        int from = start;
        int to = end;
        while (from < to && ":@$#&?{('\"`".indexOf(text.charAt(from)) >= 0) {
            from++;
        }
        while (to > from && "})'\"`.".indexOf(text.charAt(to - 1)) >= 0) {
            to--;
        }
        String name = text.substring(from, to);
        // The name ends at a comma, or at the colon in MyBatis's short form #{epoch:BIGINT}.
        int comma = (text.startsWith("#{", start) ? name.replace(':', ',') : name).indexOf(',');
        return (comma < 0 ? name : name.substring(0, comma)).strip();
    }

    /** A statement that is lexed on first access, because most statements of a dump are never examined. */
    private record Range(String text, int start, int end, Dialect dialect) implements TokenList.Source {
        @Override
        public List<Token> lex() {
            return list(text, start, end, dialect);
        }
    }
}
