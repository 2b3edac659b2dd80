package dev.fencing.input.format;

import dev.fencing.sql.PrefixedPattern;
import dev.fencing.sql.SqlText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts {@code #} and {@code //} comment lines to SQL comments, so that a {@code fencing:allow} comment works in
 * YAML, shell scripts and similar files as it does in SQL.
 */
public final class LineComments {

    private static final String WHOLE_FILE = "allow-file";

    /**
     * The maximum number of comment lines at the top of a file that are searched for {@code fencing:allow-file}. The
     * limit is needed because the search is repeated for each statement.
     */
    private static final int MAX_HEADER_LINES = 100;

    private static final Pattern FILE_ALLOWANCE = Pattern.compile(
            "(?im)^[ \\t]*+(?:<[!#]--|--|#|//|/?\\*++|;++|::|@?rem\\b)[ \\t]*+(fencing:allow-file[^\\r\\n]*+)");
    private static final PrefixedPattern DIRECTIVE = new PrefixedPattern("(?i)fencing:", "fencing");
    private static final int HEADER_CHARACTERS = 8_192;

    private LineComments() {}

    /**
     * Returns the {@code fencing:allow-file} comments near the top of a file as SQL comments. They may be written in
     * any common comment syntax.
     */
    public static SqlText header(String text) {
        SqlText.Builder comments = SqlText.builder();
        String head = text.substring(0, Math.min(text.length(), HEADER_CHARACTERS));
        if (!DIRECTIVE.occursIn(head)) {
            return comments.build();
        }
        Matcher line = FILE_ALLOWANCE.matcher(head);
        while (line.find()) {
            int start = line.start()
                    + line.group().length()
                    - line.group().stripLeading().length();
            comments.appendAt("/* ", start)
                    .append(line.group(1).replaceFirst("(?:-->|\\*/).*", ""), line.start(1))
                    .appendAt(" */\n", line.end() - 1);
        }
        return comments.build();
    }

    /**
     * Returns, as SQL comments, the file's {@code fencing:allow-file} comments and the comment lines directly above the
     * line that contains the offset {@code at}.
     *
     * @param mark the characters that start a comment, such as {@code #}
     */
    public static SqlText before(String text, int at, String mark) {
        SqlText.Builder comments = SqlText.builder();
        int line = 0;
        for (int i = 0; i < MAX_HEADER_LINES && isComment(text, line, mark); i++) {
            int next = next(text, line);
            if (text.substring(line, next).contains(WHOLE_FILE)) {
                add(comments, text, line, mark);
            }
            line = next;
        }
        int targetLine = start(text, at);
        int first = targetLine;
        while (first > 0 && isComment(text, start(text, first - 1), mark)) {
            first = start(text, first - 1);
        }
        for (int each = first; each < targetLine; each = next(text, each)) {
            if (!text.substring(each, next(text, each)).contains(WHOLE_FILE)) {
                add(comments, text, each, mark);
            }
        }
        return comments.build();
    }

    private static void add(SqlText.Builder comments, String text, int line, String mark) {
        int start = text.indexOf(mark, line);
        int end = next(text, line);
        String body = text.substring(start + mark.length(), end)
                .stripTrailing()
                .replaceFirst("-->$", "")
                .replace("*/", "* ");
        comments.appendAt("/* ", start).append(body, start + mark.length()).appendAt(" */\n", end - 1);
    }

    private static boolean isComment(String text, int line, String mark) {
        int at = line;
        while (at < text.length() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) {
            at++;
        }
        return text.startsWith(mark, at);
    }

    private static int start(String text, int at) {
        return at == 0 ? 0 : text.lastIndexOf('\n', at - 1) + 1;
    }

    private static int next(String text, int line) {
        int end = text.indexOf('\n', line);
        return end < 0 ? text.length() : end + 1;
    }
}
