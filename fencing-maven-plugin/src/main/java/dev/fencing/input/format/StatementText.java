package dev.fencing.input.format;

import dev.fencing.rule.classify.Sentences;
import dev.fencing.sql.SqlText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells SQL writes from the other strings of a file. Labels, messages and help texts use the same verbs. */
public final class StatementText {

    private static final Pattern VERB = Pattern.compile(
            "[udimrtcl](?:pdate|elete|nsert|erge|eplace|runcate|opy|oad|psert)\\b", Pattern.CASE_INSENSITIVE);

    private static final Pattern LINE = Pattern.compile(
            "^[ \\t]*+(?:update|delete|insert|merge|replace|truncate|with)\\b",
            Pattern.CASE_INSENSITIVE | Pattern.MULTILINE);

    /** A variable, whose name must not be taken for a verb: {@code if [ "$UPDATE" = true ]}. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[^{}]*+}");

    private StatementText() {}

    /** Whether a text contains a write verb. This quickly rules out most texts. */
    public static boolean mayWrite(CharSequence text) {
        return VERB.matcher(text).find();
    }

    /** Whether a text is SQL from its start or from the start of some line. Earlier lines may be client commands. */
    public static boolean isScript(SqlText text, DialectChoice dialects, String path) {
        Matcher line = LINE.matcher(text.text());
        return isOne(text, dialects, path)
                || (line.find() && isOne(text.slice(line.start(), text.length()), dialects, path));
    }

    /** Whether a text starts with SQL. */
    public static boolean isOne(SqlText text, DialectChoice dialects, String path) {
        return mayWrite(text.text())
                && mayWrite(PLACEHOLDER.matcher(text.text()).replaceAll("?"))
                && Sentences.containsWrite(text, dialects.of(path, text));
    }
}
