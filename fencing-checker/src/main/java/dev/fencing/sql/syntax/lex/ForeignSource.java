package dev.fencing.sql.syntax.lex;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the unquoted Java or JavaScript source in Oracle's {@code CREATE JAVA SOURCE … AS} and {@code CREATE MLE MODULE
 * … AS}. Its quotes, comments and semicolons are not SQL's, so the scanner makes it one string token. The token starts
 * with the white space after {@code AS}, which distinguishes it from a quoted string.
 */
final class ForeignSource {

    static final int NONE = -1;

    /**
     * The most characters after CREATE that are searched for AS. Without a limit, every CREATE could search the rest of
     * the text.
     */
    private static final int MAX_HEADER_LENGTH = 2_000;

    private static final Pattern HEADER = Pattern.compile(
            "(?:\\s++(?:OR|REPLACE|AND|RESOLVE|COMPILE|NOFORCE|(?:NON)?EDITIONABLE)\\b){0,6}+"
                    + "\\s++(?:JAVA\\s++(?:IF\\s++NOT\\s++EXISTS\\s++)?SOURCE|MLE\\s++MODULE)\\b[^;]*?[\\s\")']AS(?=\\s)",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern SLASH_LINE = Pattern.compile("[\\r\\n][ \\t]*+/[ \\t]*+(?:[\\r\\n]|\\z)");

    private ForeignSource() {}

    /**
     * Returns the offset at which the Java or JavaScript code starts, or {@link #NONE} if the statement has no such
     * code. {@code from} is the offset just after the keyword CREATE.
     */
    static int start(String text, int from, int limit) {
        Matcher header = HEADER.matcher(text).region(from, Math.min(limit, from + MAX_HEADER_LENGTH));
        return header.lookingAt() ? header.end() : NONE;
    }

    /**
     * Returns the offset at which the Java or JavaScript code ends: at a line with only a slash, or else at the end of
     * the text if its last character is a closing brace. In any other case SQL may follow the code, so the result is
     * {@link Quotes#UNCLOSED}.
     */
    static int end(String text, int from, int limit) {
        Matcher slash = SLASH_LINE.matcher(text);
        if (slash.find(from)) {
            return slash.start() == from ? from + 1 : Math.min(limit, slash.start());
        }
        int last = limit - 1;
        while (last > from && Characters.isBlank(text.charAt(last))) {
            last--;
        }
        return text.charAt(last) == '}' ? limit : Quotes.UNCLOSED;
    }
}
