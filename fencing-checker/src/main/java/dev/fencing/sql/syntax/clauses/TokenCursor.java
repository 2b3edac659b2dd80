package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.TokenList;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.Verbs;
import dev.fencing.sql.syntax.dialect.DialectNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Navigates tokens by index, one nesting level at a time. A <em>group</em> is a matched pair of parentheses, square
 * brackets or braces, or a CASE expression; searches skip the inside of groups.
 *
 * <p>Creating a cursor over a slice of another cursor's tokens takes constant time. Tests such as {@link #is} accept
 * any index, and are false outside the tokens.
 */
public final class TokenCursor {

    private final Tokens tokens;
    private final TokenList list;
    private final ParseCache cache;
    private final Brackets brackets;
    private final int offset;
    private final int size;

    private TokenCursor(Tokens tokens, TokenList list, ParseCache cache) {
        this.tokens = tokens;
        this.list = list;
        this.cache = cache;
        this.brackets = cache.brackets;
        this.offset = list.offset();
        this.size = list.size();
    }

    /** Returns a cursor with the dialect of the statement that the tokens belong to, or {@code auto} if unknown. */
    public static TokenCursor of(Tokens tokens) {
        TokenList list = TokenList.of(tokens);
        return list.attachment() instanceof ParseCache cache
                ? new TokenCursor(tokens, list, cache)
                : of(tokens, DialectNames.named("auto"));
    }

    public static TokenCursor of(Tokens tokens, Dialect dialect) {
        TokenList list = TokenList.of(tokens);
        if (list.attachment() instanceof ParseCache cache && cache.dialect.equals(dialect)) {
            return new TokenCursor(tokens, list, cache);
        }
        ParseCache cache = new ParseCache(list, dialect);
        TokenList attached = list.attach(cache);
        return new TokenCursor(tokens.standingFor(attached), attached, cache);
    }

    public Dialect dialect() {
        return cache.dialect;
    }

    /**
     * Returns the tokens. A cursor over them, or over a slice of them, reuses the bracket pairs that this cursor found.
     */
    public Tokens tokens() {
        return tokens;
    }

    /**
     * Returns all the tokens that this cursor's tokens are a slice of. For a write in the quoted body of a routine,
     * those are the tokens of the whole body.
     */
    public Tokens enclosingTokens() {
        return new Tokens(tokens.text(), cache.tokens.attach(cache));
    }

    public int size() {
        return size;
    }

    public Token get(int i) {
        return list.get(i);
    }

    public boolean has(int i) {
        return i >= 0 && i < size;
    }

    public boolean is(int i, String keyword) {
        return list.is(i, keyword);
    }

    public boolean isAny(int i, String... keywords) {
        return tokens.isAny(i, keywords);
    }

    /** Whether the tokens from index {@code from} on are these keywords or symbols, in this order. */
    public boolean isPhrase(int from, String... keywords) {
        for (int i = 0; i < keywords.length; i++) {
            if (!is(from + i, keywords[i])) {
                return false;
            }
        }
        return true;
    }

    /** Whether the token at index {@code i} is one of these verbs. */
    public boolean isAny(int i, Verbs verbs) {
        return has(i) && verbs.includes(list.get(i));
    }

    public boolean isKind(int i, TokenKind kind) {
        return has(i) && list.get(i).kind() == kind;
    }

    public boolean isName(int i) {
        return has(i) && list.get(i).isName();
    }

    /** Whether the token is an unquoted word that may be a keyword. A word after a dot is always a name. */
    public boolean mayBeKeyword(int i) {
        return isKind(i, TokenKind.WORD) && !is(i - 1, ".");
    }

    /** Whether two tokens are adjacent, without white space between them. */
    public boolean touches(int i, int next) {
        return has(i) && has(next) && list.get(i).end() == list.get(next).start();
    }

    /** Returns the token's first character in the source text, such as the prefix of a parameter. */
    public char firstCharacter(int i) {
        return tokens.text().text().charAt(list.get(i).start());
    }

    public String lowerCase(int i) {
        return list.get(i).lowerCase();
    }

    public String upperCase(int i) {
        return list.get(i).upperCase();
    }

    /** See {@link Tokens#nameOf}. */
    public String nameOf(int i) {
        return tokens.nameOf(list.get(i));
    }

    /** If a bracket or CASE opens at {@code i}, returns the index of its closing bracket or END; otherwise -1. */
    public int groupEnd(int i) {
        int partner = has(i) ? brackets.partner(offset + i) - offset : -1;
        return partner > i && partner < size ? partner : -1;
    }

    /**
     * If a parenthesis or square bracket opens at {@code i}, returns the index of its closing bracket; otherwise -1.
     */
    public int closing(int i) {
        int end = groupEnd(i);
        return end >= 0 && isAny(i, "(", "[") ? end : -1;
    }

    /** Whether a parenthesis opens at {@code i} and closes at the last token, as it does at index 1 of {@code f(a)}. */
    public boolean endsWithParentheses(int i) {
        return is(i, "(") && groupEnd(i) == size - 1;
    }

    /** Returns the index of the innermost opening bracket or CASE that encloses the token at {@code i}, or -1. */
    public int enclosing(int i) {
        int open = has(i) ? brackets.enclosing(offset + i) - offset : -1;
        return groupEnd(open) < 0 ? -1 : open;
    }

    /**
     * Returns {@code i + 1}, or if a bracket or CASE opens at {@code i}, the index after its closing bracket or END.
     */
    public int next(int i) {
        return Math.max(i, groupEnd(i)) + 1;
    }

    /** Whether every bracket and CASE is matched, and no string, quoted name or comment is unterminated. */
    public boolean isBalanced() {
        for (int i = 0; i < size; i = next(i)) {
            if (brackets.partner(offset + i) != Brackets.NONE && groupEnd(i) < 0) {
                return false;
            }
        }
        return !brackets.hasUnmatched(offset, offset + size);
    }

    /**
     * Returns the index of the first token that is one of the keywords or symbols, or {@code to} if there is none.
     * Skips the inside of brackets and CASE expressions.
     */
    public int find(int from, int to, String... keywords) {
        for (int i = from; i < to; i = next(i)) {
            if (isAny(i, keywords) && (mayBeKeyword(i) || isKind(i, TokenKind.SYMBOL))) {
                return i;
            }
        }
        return to;
    }

    /** Like {@link #find}, for the first index that passes a test. */
    public int findFirst(int from, int to, IntPredicate test) {
        for (int i = from; i < to; i = next(i)) {
            if (test.test(i)) {
                return i;
            }
        }
        return to;
    }

    /** Like {@link #find} for one keyword or symbol, but returns -1 if it is not found. */
    public int indexOf(int from, int to, String keyword) {
        int found = find(from, to, keyword);
        return found < to ? found : -1;
    }

    /** Returns the index of the first token of the given kind outside brackets and CASE expressions, or -1. */
    public int indexOf(int from, int to, TokenKind kind) {
        int found = findFirst(from, to, i -> isKind(i, kind));
        return found < to ? found : -1;
    }

    /** Returns the tokens from {@code from} up to {@code to}; none if {@code from} is past {@code to}. */
    public Tokens part(int from, int to) {
        return tokens.part(Math.min(from, to), to);
    }

    public Tokens part(Range range) {
        return part(range.from(), range.to());
    }

    /**
     * Returns the start and end index of {@code slice} in this cursor. The slice must be a part of this cursor's
     * tokens, such as a WHERE clause that was parsed from them.
     */
    public Range rangeOf(Tokens slice) {
        TokenList other = TokenList.of(slice);
        if (other.attachment() != cache) {
            throw new IllegalArgumentException("Not a slice of this statement: " + slice);
        }
        return new Range(other.offset() - offset, other.offset() - offset + other.size());
    }

    /**
     * Narrows the range to exclude the parentheses around all of it, so that {@code ((a + b))} becomes {@code a + b}.
     */
    public Range withoutParentheses(Range range) {
        int from = range.from();
        int to = range.to();
        while (from < to && closing(from) == to - 1 && is(from, "(")) {
            from++;
            to--;
        }
        return new Range(from, to);
    }

    /** Splits a range at the commas outside brackets and CASE expressions. An empty range has no elements. */
    public List<Range> ranges(int from, int to) {
        List<Range> elements = new ArrayList<>();
        for (int start = from; from < to && start <= to; ) {
            int comma = find(start, to, ",");
            elements.add(new Range(start, comma));
            start = comma + 1;
        }
        return elements;
    }

    /** Like {@link #ranges}, but returns the tokens of each element. */
    public List<Tokens> split(int from, int to) {
        List<Tokens> elements = new ArrayList<>();
        for (Range range : ranges(from, to)) {
            elements.add(part(range));
        }
        return elements;
    }

    /**
     * Returns the names in a column list such as {@code (id, t.sku)}, in lower case and without qualifiers.
     * {@code open} is the index of its opening parenthesis.
     */
    public List<String> columnNames(int open) {
        List<String> names = new ArrayList<>();
        for (Range column : ranges(open + 1, closing(open))) {
            int name = column.from();
            while (is(name + 1, ".") && isName(name + 2)) {
                name += 2;
            }
            if (isName(column.from())) {
                names.add(lowerCase(name));
            }
        }
        return names;
    }

    /** Like {@link #columnNames}, but empty if no list in parentheses begins at {@code at}. */
    public Optional<List<String>> columnList(int at) {
        return is(at, "(") && closing(at) > 0 ? Optional.of(columnNames(at)) : Optional.empty();
    }

    <T> T parseOnce(Class<T> type, boolean variant, Supplier<T> parser) {
        return cache.parseOnce(type, variant, offset, size, parser);
    }
}
