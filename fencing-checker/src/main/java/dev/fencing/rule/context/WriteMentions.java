package dev.fencing.rule.context;

import dev.fencing.rule.parse.TableNamePrefilter;
import dev.fencing.sql.SqlText;
import dev.fencing.table.TableName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the protected tables that share a statement with a write verb, in text that cannot be parsed.
 *
 * @param mayWrite whether the text has a write verb, executes other text, or is incomplete
 */
public record WriteMentions(Set<DeclaredTable> tables, boolean mayWrite) {

    private static final Set<String> WRITES = Set.of(
            "insert",
            "update",
            "delete",
            "merge",
            "replace",
            "upsert",
            "truncate",
            "copy",
            "load",
            "into",
            "alter",
            "drop",
            "rename",
            "bcp",
            "flashback",
            "writetext",
            "updatetext");

    /** A word, the end of a statement, a hole, or an escaped line break that would otherwise join the next word. */
    private static final Pattern WORD =
            Pattern.compile("\\\\[nrt]|[\\p{L}\\p{N}_][\\p{L}\\p{N}_$]{0,255}+|[;" + SqlText.HOLE + "]");

    private static final Pattern SEPARATOR = Pattern.compile("^\\d++|\\$\\d*+");

    /** Looks only at words, including those in strings. {@code resolve} returns the tables written through a name. */
    public static WriteMentions in(
            List<? extends CharSequence> texts, Function<TableName, List<DeclaredTable>> resolve) {
        Set<DeclaredTable> written = new LinkedHashSet<>();
        boolean mayWrite = false;
        for (CharSequence text : texts) {
            Matcher match = WORD.matcher(text);
            Set<DeclaredTable> named = new LinkedHashSet<>();
            boolean verb = false;
            while (match.find()) {
                for (String word : interpretations(match.group().toLowerCase(Locale.ROOT))) {
                    if (word.equals(";")) {
                        named.clear();
                        verb = false;
                        continue;
                    }
                    verb |= WRITES.contains(word);
                    mayWrite |= verb || TableNamePrefilter.EXECUTING.contains(word) || word.charAt(0) == SqlText.HOLE;
                    named.addAll(resolve.apply(TableName.of(word)));
                    if (verb) {
                        written.addAll(named);
                    }
                }
            }
        }
        return new WriteMentions(written, mayWrite);
    }

    /**
     * Returns the word and its parts. A {@code $} may belong to a name or a dollar quote, and leading digits to a name
     * or a number.
     */
    private static List<String> interpretations(String word) {
        if (word.indexOf('$') < 0 && !Character.isDigit(word.charAt(0))) {
            return List.of(word);
        }
        return Stream.concat(Stream.of(word), SEPARATOR.splitAsStream(word).filter(part -> !part.isEmpty()))
                .toList();
    }
}
