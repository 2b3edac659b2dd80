package dev.fencing.runtime.internal.fence;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Splits SQL of any supported database into lower-case words and single signs, for {@link StatementKind}.
 *
 * <p>Literals, quoted names and comments are skipped only while all databases agree on where they end. After a
 * backslash in a literal, for example, the rest is read as code. Text may then be taken for code, but never the
 * reverse.
 */
final class SqlTokens {
    private SqlTokens() {}

    /** Returns the tokens. A literal or quoted name appears as its quote, and final semicolons are left out. */
    static List<String> of(String sql) {
        List<String> tokens = new ArrayList<>();
        boolean isUnambiguous = true;
        for (int at = 0; at < sql.length(); ) {
            char sign = sql.charAt(at);
            int end = at + 1;
            if (isWordPart(sign)) {
                while (end < sql.length() && isWordPart(sql.charAt(end))) {
                    end++;
                }
                tokens.add(sql.substring(at, end).toLowerCase(Locale.ROOT));
            } else if (!Character.isWhitespace(sign)) {
                int skipped = isUnambiguous ? endOfSkipped(sql, at) : at;
                isUnambiguous &= skipped >= 0;
                end = Math.max(end, skipped);
                if (skipped <= at || isQuote(sign)) {
                    tokens.add(String.valueOf(sign));
                }
            }
            at = end;
        }
        while (!tokens.isEmpty() && tokens.get(tokens.size() - 1).equals(";")) {
            tokens.remove(tokens.size() - 1);
        }
        return tokens;
    }

    /** Whether the token is a word or a quoted name. */
    static boolean isName(String token) {
        return isWordPart(token.charAt(0)) || token.equals("\"") || token.equals("`");
    }

    /**
     * Returns the end of the literal, quoted name or comment that starts here; {@code start} if there is none, and -1
     * if databases disagree.
     */
    private static int endOfSkipped(String sql, int start) {
        char sign = sql.charAt(start);
        if (isQuote(sign)) {
            int close = sql.indexOf(sign, start + 1);
            return close < 0 || sql.substring(start, close).contains("\\") ? -1 : close + 1;
        }
        if (sql.startsWith("/*", start)) {
            int close = sql.indexOf("*/", start + 2);
            String comment = close < 0 ? "!" : sql.substring(start + 2, close + 1);
            // MySQL and MariaDB run the text of such a comment, and only PostgreSQL and H2 nest comments.
            return comment.startsWith("!") || comment.startsWith("M!") || comment.contains("/*") ? -1 : close + 2;
        }
        if (sql.startsWith("-- ", start)) {
            int end = start;
            while (end < sql.length() && sql.charAt(end) != '\n' && sql.charAt(end) != '\r') {
                end++;
            }
            // A carriage return alone ends the comment on PostgreSQL, but not on MySQL.
            return sql.startsWith("\r", end) && !sql.startsWith("\r\n", end) ? -1 : end;
        }
        return sign == '$' || sign == '#' || sql.startsWith("--", start) || sql.startsWith("//", start) ? -1 : start;
    }

    private static boolean isQuote(char sign) {
        return sign == '\'' || sign == '"' || sign == '`';
    }

    private static boolean isWordPart(char sign) {
        return Character.isLetterOrDigit(sign) || sign == '_';
    }
}
