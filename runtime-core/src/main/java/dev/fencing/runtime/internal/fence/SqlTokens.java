package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Splits SQL into lower-case words and single signs, for {@link SqlShape}.
 *
 * <p>Literals, quoted names and comments are skipped only while it is certain where they end. That can depend on the
 * server's settings, as after a backslash in a literal, and the rest is then read as code. Text may therefore be taken
 * for code, but never the reverse.
 */
final class SqlTokens {
    /** The token that marks the place from which text may be taken for code. */
    static final String DOUBT = "?!";

    private static final int NONE = -1;
    private static final int AMBIGUOUS = -2;

    private SqlTokens() {}

    /** Returns the tokens. A literal or quoted name appears as its first sign. */
    static List<String> of(String sql, Dialect dialect) {
        boolean isStandard = dialect.has(Trait.STANDARD_COMMENTS);
        List<String> tokens = new ArrayList<>();
        boolean isUnambiguous = true;
        for (int at = 0; at < sql.length(); ) {
            char sign = sql.charAt(at);
            int end = at + 1;
            if (isWordStart(sign)) {
                end = endOfWord(sql, at, true);
                tokens.add(sql.substring(at, end).toLowerCase(Locale.ROOT));
            } else if (!Character.isWhitespace(sign)) {
                int skipped = !isUnambiguous ? NONE : isStandard ? skipStandard(sql, at) : skipVarying(sql, at);
                if (skipped == AMBIGUOUS) {
                    isUnambiguous = false;
                    tokens.add(DOUBT);
                }
                end = Math.max(end, skipped);
                if (skipped < 0 || (sign != '-' && sign != '/')) {
                    tokens.add(String.valueOf(sign));
                }
            }
            at = end;
        }
        return tokens;
    }

    static boolean isWord(String token) {
        return isWordStart(token.charAt(0));
    }

    static boolean isQuotedName(String token) {
        return token.equals("\"") || token.equals("`");
    }

    /** Returns the end of the literal, quoted name or comment that starts here. */
    private static int skipStandard(String sql, int start) {
        char sign = sql.charAt(start);
        if (sign == '$') {
            int tagEnd = endOfWord(sql, start + 1, false);
            if (!sql.startsWith("$", tagEnd) || Character.isDigit(sql.charAt(start + 1))) {
                return NONE;
            }
            String tag = sql.substring(start, tagEnd + 1);
            int close = sql.indexOf(tag, tagEnd + 1);
            return close < 0 ? AMBIGUOUS : close + tag.length();
        }
        return sql.startsWith("--", start) ? endOfLine(sql, start) : sign == '`' ? NONE : skipCommon(sql, start);
    }

    private static int skipVarying(String sql, int start) {
        if (sql.startsWith("-- ", start)) {
            int end = endOfLine(sql, start);
            // A carriage return alone ends the comment on H2, but not on MySQL.
            return sql.startsWith("\r", end) && !sql.startsWith("\r\n", end) ? AMBIGUOUS : end;
        }
        // MySQL and MariaDB run the text of a comment that begins with "!" or "M!".
        for (String opening : List.of("$", "#", "--", "//", "/*!", "/*M!")) {
            if (sql.startsWith(opening, start)) {
                return AMBIGUOUS;
            }
        }
        return skipCommon(sql, start);
    }

    private static int skipCommon(String sql, int start) {
        char sign = sql.charAt(start);
        if (sign == '\'' || sign == '"' || sign == '`') {
            int close = sql.indexOf(sign, start + 1);
            int backslashes = 0;
            while (close > 0 && sql.charAt(close - 1 - backslashes) == '\\') {
                backslashes++;
            }
            return close < 0 || backslashes % 2 == 1 ? AMBIGUOUS : close + 1;
        }
        if (sql.startsWith("/*", start)) {
            int close = sql.indexOf("*/", start + 2);
            // Only some databases nest comments.
            return close < 0 || sql.substring(start + 2, close + 1).contains("/*") ? AMBIGUOUS : close + 2;
        }
        return NONE;
    }

    private static int endOfLine(String sql, int start) {
        int end = start;
        while (end < sql.length() && sql.charAt(end) != '\n' && sql.charAt(end) != '\r') {
            end++;
        }
        return end;
    }

    /** A dollar sign continues a name, but not a number, after which it may open a literal. */
    private static int endOfWord(String sql, int start, boolean isName) {
        boolean takesDollars = isName && !Character.isDigit(sql.charAt(start));
        int end = start;
        while (end < sql.length() && (isWordStart(sql.charAt(end)) || (takesDollars && sql.charAt(end) == '$'))) {
            end++;
        }
        return end;
    }

    /** The servers accept every character beyond ASCII in a name. */
    private static boolean isWordStart(char sign) {
        return Character.isLetterOrDigit(sign) || sign == '_' || sign >= 0x80;
    }
}
