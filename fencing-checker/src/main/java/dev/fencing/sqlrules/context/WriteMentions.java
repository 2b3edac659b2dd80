package dev.fencing.sqlrules.context;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.Verbs;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.parse.TableNamePrefilter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An estimate of what a text writes, for text that cannot be parsed. It is made by scanning the words of the text.
 *
 * @param tables the declared tables whose names occur in the same statement as a write verb such as UPDATE
 * @param mayWrite whether the text has a write verb, a keyword such as EXECUTE that runs other SQL, or a part that is
 *     computed at run time
 */
public record WriteMentions(Set<DeclaredTable> tables, boolean mayWrite) {

    private static final Set<String> WRITES = Verbs.WRITES
            .and("INTO", "ALTER", "DROP", "RENAME", "BCP", "FLASHBACK", "WRITETEXT", "UPDATETEXT")
            .lowerCase();

    /**
     * Matches a word, a semicolon, a hole (the marker for unknown text), or an escape such as {@code \n}, whose letter
     * would otherwise be read as part of the next word.
     */
    private static final Pattern WORD =
            Pattern.compile("\\\\[nrt]|[\\p{L}\\p{N}_][\\p{L}\\p{N}_$]{0,255}+|[;" + SqlText.HOLE + "]");

    private static final Pattern SEPARATOR = Pattern.compile("^\\d++|\\$\\d*+");

    /**
     * Scans the words of the texts, including those in string literals. {@code resolve} returns the declared tables
     * that a write to a given name would reach.
     */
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
     * Returns the word, followed by the separate words that it may consist of. For example, {@code body$update} may be
     * one name, or the end of the dollar quote {@code $body$} followed by UPDATE. Likewise, {@code 1update} may be a
     * name, or a number followed by UPDATE.
     */
    private static List<String> interpretations(String word) {
        if (word.indexOf('$') < 0 && !Character.isDigit(word.charAt(0))) {
            return List.of(word);
        }
        return Stream.concat(Stream.of(word), SEPARATOR.splitAsStream(word).filter(part -> !part.isEmpty()))
                .toList();
    }
}
