package dev.fencing.input.format;

import dev.fencing.sql.PrefixedPattern;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Verbs;
import dev.fencing.sqlrules.classify.Sentences;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides whether a string is an SQL statement that writes to a table. A keyword alone is not enough, because labels
 * and messages such as "Update your profile" use the same verbs.
 */
public final class StatementText {

    private static final PrefixedPattern VERB =
            new PrefixedPattern("(?i)(?:" + Verbs.WRITES.alternatives() + ")\\b", Verbs.WRITES.toArray());

    private static final Pattern LINE = Pattern.compile(
            "^[ \\t]*+(?:" + Verbs.COMMON_WRITES.and("WITH").alternatives() + ")\\b",
            Pattern.CASE_INSENSITIVE | Pattern.MULTILINE);

    /** Matches a variable such as {@code ${UPDATE}}, whose name must not be mistaken for an SQL keyword. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[^{}]*+}");

    private StatementText() {}

    /**
     * Whether a text contains a keyword such as {@code UPDATE} or {@code DELETE}. This cheap test rules out most texts.
     */
    public static boolean mayWrite(String text) {
        return VERB.occursIn(text);
    }

    /**
     * Whether a text is an SQL script that writes to a table. Leading lines are skipped if necessary, up to the first
     * that starts with a keyword such as {@code UPDATE}, because they may be commands for a client such as psql.
     */
    public static boolean isScript(SqlText text, DialectChoice dialects, String path) {
        Matcher line = LINE.matcher(text.text());
        return isWrite(text, dialects, path)
                || (line.find() && isWrite(text.slice(line.start(), text.length()), dialects, path));
    }

    /** Whether a text is SQL that writes to a table, as opposed to prose that contains a word such as "update". */
    public static boolean isWrite(SqlText text, DialectChoice dialects, String path) {
        return mayWrite(text.text())
                && (!text.text().contains("${")
                        || mayWrite(PLACEHOLDER.matcher(text.text()).replaceAll("?")))
                && Sentences.containsWrite(text, dialects.of(path, text));
    }
}
