package dev.fencing.input.liquibase;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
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

    private static final String SKIPPED = "'(?:[^'\\\\]++|\\\\.)*+'?|\"[^\"]*+\"?|--[^\\r\\n]*+|/\\*.*?(?:\\*/|\\z)";

    private Delimiters() {}

    static List<SqlText> split(SqlText text, String delimiter, Dialect dialect) {
        String mark = LINE_ANCHORS
                .matcher(delimiter.strip())
                .replaceAll("")
                .replace("\\", "")
                .strip();
        if (mark.isEmpty() || mark.equals(";")) {
            return text.chars().isBlank() ? List.of() : List.of(text);
        }
        String end = mark.equals("/")
                ? "^[ \\t]*+/(?=[ \\t]*+$)"
                : mark.matches("\\w+") ? "\\b" + mark + "\\b" : Pattern.quote(mark);
        // An apostrophe in one of MySQL's # comments opens no string.
        String remark = dialect.hashBeginsComment() || dialect.id().equals("auto")
                ? "#(?![>{])(?:(?!" + end + ")[^\\r\\n])*+|"
                : "";
        Matcher token =
                Pattern.compile("(?ims)(" + end + ")|" + remark + SKIPPED).matcher(text.chars());
        List<SqlText> parts = new ArrayList<>();
        int from = 0;
        while (token.find()) {
            if (token.start(1) >= 0) {
                parts.add(text.slice(from, token.start()));
                from = token.end();
            }
        }
        parts.add(text.slice(from, text.length()));
        return parts.stream().filter(part -> !part.chars().isBlank()).toList();
    }
}
