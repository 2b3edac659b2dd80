package dev.fencing.input.format;

import dev.fencing.rule.classify.Sentences;
import dev.fencing.sql.SqlText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds SQL that may write among the other texts of a file: labels, messages and help use the same verbs. */
public final class StatementText {

    private static final Pattern VERB = Pattern.compile(
            "[udimrtcl](?:pdate|elete|nsert|erge|eplace|runcate|opy|oad|psert)\\b", Pattern.CASE_INSENSITIVE);

    private static final Pattern LINE = Pattern.compile(
            "^[ \\t]*+(?:update|delete|insert|merge|replace|truncate|with)\\b",
            Pattern.CASE_INSENSITIVE | Pattern.MULTILINE);

    /** What is filled in, whose name is no verb: {@code if [ "$UPDATE" = true ]}. */
    private static final Pattern PLACE = Pattern.compile("\\$\\{[^{}]*+}");

    private StatementText() {}

    /** Whether a verb that writes stands anywhere in a text; few have one. */
    public static boolean mayWrite(CharSequence text) {
        return VERB.matcher(text).find();
    }

    /** Whether a text is SQL from its first word on, or from some line on: other lines may be meant for the client. */
    public static boolean isScript(SqlText text, DialectChoice dialects, String path) {
        Matcher line = LINE.matcher(text.text());
        return isOne(text, dialects, path)
                || (line.find() && isOne(text.slice(line.start(), text.length()), dialects, path));
    }

    /** Whether a text is SQL from its first word on. */
    public static boolean isOne(SqlText text, DialectChoice dialects, String path) {
        return mayWrite(text.text())
                && mayWrite(PLACE.matcher(text.text()).replaceAll("?"))
                && Sentences.writes(text, dialects.of(path, text));
    }
}
