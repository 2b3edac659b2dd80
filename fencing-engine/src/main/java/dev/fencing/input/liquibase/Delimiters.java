package dev.fencing.input.liquibase;

import dev.fencing.input.format.Separators;
import dev.fencing.sql.SqlText;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Splits the SQL of a Liquibase change at its {@code endDelimiter}, such as {@code GO} or {@code /}. Delimiters in
 * strings and comments are ignored.
 */
final class Delimiters {

    /**
     * Matches the regular expression syntax in an {@code endDelimiter} that only ties it to the start or end of a line,
     * such as {@code ^}, {@code $} and {@code \n}. Removing it leaves the literal delimiter.
     */
    private static final Pattern LINE_ANCHORS = Pattern.compile("\\\\[nrs][*+?]?|^\\^(?=.)|(?<=[^$\\\\])\\$$");

    /** Liquibase also knows names in backticks. */
    private static final String SKIPPED = Separators.SKIPPED + "|`[^`\\r\\n]++`";

    /**
     * Matches where Liquibase splits by default, outside a block. The lexer itself handles a line that has only
     * {@code GO} or {@code /}.
     */
    private static final String USUAL =
            "(?im)(;|^(?:GO(?=[ \\t]++[a-z])|/(?=[ \\t]*+(?:[a-z]|--))))|\\bBEGIN\\b.*?(?:\\bEND\\b|\\z)|" + SKIPPED;

    private Delimiters() {}

    /** @param splits whether Liquibase splits the text at all */
    static List<SqlText> split(SqlText text, String delimiter, boolean splits) {
        String end = end(delimiter);
        return Separators.split(end.isEmpty() && splits ? Separators.withSemicolons(text, USUAL) : text, end, SKIPPED);
    }

    /** Returns the pattern of a delimiter; empty for the semicolon. */
    static String end(String delimiter) {
        String mark = LINE_ANCHORS
                .matcher(delimiter.strip())
                .replaceAll("")
                .replace("\\", "")
                .strip();
        if (mark.isEmpty() || mark.equals(";")) {
            return "";
        }
        return mark.equals("/")
                ? "^[ \\t]*+/(?=[ \\t]*+$)"
                : mark.matches("\\w+") ? "\\b" + mark + "\\b" : Pattern.quote(mark);
    }
}
