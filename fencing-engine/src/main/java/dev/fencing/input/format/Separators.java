package dev.fencing.input.format;

import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the separators at which Spring and Liquibase split a script. Their rules are the same for every database. */
public final class Separators {

    /** Matches the escapes, closed strings and comments in which both tools look for no separator. */
    public static final String SKIPPED =
            "\\\\.|'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|--[^\\r\\n]*+|/\\*.*?(?:\\*/|\\z)";

    /** The end of a line comment is no separator. */
    private static final String LINE_ENDS = "(\\r?\\n)|--[^\\n]*+\\n|";

    /** The separator with which Spring sends a script as one statement. */
    private static final String WHOLE_SCRIPT = "^^^ END OF SCRIPT ^^^";

    private Separators() {}

    /**
     * Returns the tokens of a script for {@link #withSemicolons}. Spring splits at line ends if it finds no separator.
     */
    public static String springTokens(SqlText text, String separator, String skipped) {
        String tokens = tokens(separator, skipped);
        boolean isFound = Pattern.compile(tokens).matcher(text.text()).results().anyMatch(each -> each.start(1) >= 0);
        return isFound || separator.equals(WHOLE_SCRIPT) ? tokens : "(?s)" + LINE_ENDS + skipped;
    }

    public static String tokens(String separator, String skipped) {
        return "(?s)(" + Pattern.quote(separator) + ")|" + skipped;
    }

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

    /** Returns the parts between the matches of {@code end}, or the whole text if that is empty. */
    public static List<SqlText> split(SqlText text, String end, String skipped) {
        if (end.isEmpty()) {
            return text.text().isBlank() ? List.of() : List.of(text);
        }
        Matcher token = Pattern.compile("(?ims)(" + end + ")|" + skipped).matcher(text.text());
        List<SqlText> parts = new ArrayList<>();
        int from = 0;
        while (token.find()) {
            if (token.start(1) >= 0) {
                parts.add(text.slice(from, token.start()));
                from = token.end();
            }
        }
        parts.add(text.slice(from, text.length()));
        return parts.stream().filter(part -> !part.text().isBlank()).toList();
    }
}
