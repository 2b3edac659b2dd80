package dev.fencing.input.format;

import dev.fencing.sql.SqlText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the separators at which Spring and Liquibase split a script. Their rules are the same for every database. */
public final class Separators {

    /** Matches the escapes, closed strings and comments in which both tools look for no separator. */
    public static final String SKIPPED =
            "\\\\.|'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|--[^\\r\\n]*+|/\\*.*?(?:\\*/|\\z)";

    /** What releases up to 0.13.0 skipped. Baselines depend on it: do not change it. */
    public static final String FORMERLY_SKIPPED =
            "'(?:[^'\\\\]++|\\\\.)*+'?|\"[^\"]*+\"?|--[^\\r\\n]*+|/\\*.*?(?:\\*/|\\z)";

    private Separators() {}

    /**
     * Returns a text with a semicolon for each separator.
     *
     * @param tokens matches a separator as its first group, and otherwise what the tool skips
     */
    public static SqlText withSemicolons(SqlText text, String tokens) {
        Matcher token = Pattern.compile("(?s)" + tokens + "|#").matcher(text.text());
        SqlText.Builder result = SqlText.builder();
        int from = 0;
        boolean hasHash = false;
        while (token.find()) {
            if (token.start(1) < 0) {
                hasHash |= text.text().charAt(token.start()) == '#';
            } else if (hasHash || !token.group().equals(";")) {
                // Neither tool knows MySQL's # comments, so such a comment ends with its statement.
                String end = (hasHash ? "\n;" : ";") + (token.group().endsWith("\n") ? "\n" : "");
                result.append(text.slice(from, token.start())).appendAt(end, text.sourceOffset(token.start()));
                from = token.end();
                hasHash = false;
            }
        }
        return from == 0 ? text : result.append(text.slice(from, text.length())).build();
    }
}
