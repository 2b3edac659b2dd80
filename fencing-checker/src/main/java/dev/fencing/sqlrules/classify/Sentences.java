package dev.fencing.sqlrules.classify;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Verbs;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises English strings, such as "Count the shelves", that cannot be a SQL statement or a part of one. */
public final class Sentences {

    private static final Pattern WORDS = Pattern.compile("\\s*(\\p{L}+)\\s+\\p{L}.*", Pattern.DOTALL);
    private static final Set<String> WRITE_VERBS = Verbs.STANDARD_WRITES.lowerCase();

    /** The keywords that can start a statement or a clause in some database. */
    private static final Set<String> FIRST_KEYWORDS = Set.of("""
            select replace upsert with values table begin start commit rollback savepoint release set reset show use
            lock unlock create alter drop rename comment grant revoke analyze analyse vacuum reindex cluster refresh
            optimize repair check checksum checkpoint explain describe desc call exec execute do declare prepare
            deallocate open close fetch move copy load unload import export backup restore attach detach pragma listen
            notify unlisten discard flush purge kill handler if while print dbcc bulk enable disable where and or from
            join inner left right order group having limit offset on using returning union as in not""".split("\\s+"));

    private Sentences() {}

    /** Whether a string is an English sentence, or the start of one. */
    public static boolean isSentence(ParsedSql string) {
        Matcher words = WORDS.matcher(string.text().text());
        if (!words.matches() || words.group(1).equals(words.group(1).toUpperCase(Locale.ROOT))) {
            return false;
        }
        String first = words.group(1).toLowerCase(Locale.ROOT);
        return WRITE_VERBS.contains(first) ? !containsWrite(withoutHoles(string)) : !FIRST_KEYWORDS.contains(first);
    }

    /**
     * Returns the string with each part that is computed at run time (a hole) replaced by an ordinary character.
     * Otherwise the parser would read a label such as {@code "Update " + what} as a write to an unknown table.
     */
    private static ParsedSql withoutHoles(ParsedSql string) {
        return string.text().hasHoles()
                ? string.rewrittenAs(
                        SqlText.builder().appendAt(string.text().text(), 0).build())
                : string;
    }

    /**
     * Whether a text contains a SQL write, and not just an English sentence such as "Delete from inventory first". Use
     * it for text that is not known to be executed.
     */
    public static boolean containsWrite(SqlText text, Dialect dialect) {
        return containsWrite(ParsedSql.ofString(new SqlSource("", text, dialect)));
    }

    private static boolean containsWrite(ParsedSql string) {
        return !SqlStringClassifier.startsLikeSentence(string.text().text())
                && string.writes().stream()
                        .anyMatch(write ->
                                !(write instanceof Write.ToTable toTable) || SqlStringClassifier.hasSqlForm(toTable));
    }
}
