package dev.fencing.rule.classify;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.dialect.Dialects;
import dev.fencing.sql.script.Statements;
import dev.fencing.write.Write;
import dev.fencing.write.parse.WriteFinder;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Knows texts that no database would take, whole or as a part of a statement: "Count the shelves". */
public final class Sentences {

    private static final Pattern WORDS = Pattern.compile("\\s*(\\p{L}+)\\s+\\p{L}.*", Pattern.DOTALL);
    private static final Set<String> WRITES = Set.of("update", "insert", "delete", "merge", "truncate");

    /** With these, a statement or a clause of one begins in some database. */
    private static final Set<String> BEGINNINGS = Set.of("""
            select replace upsert with values table begin start commit rollback savepoint release set reset show use
            lock unlock create alter drop rename comment grant revoke analyze analyse vacuum reindex cluster refresh
            optimize repair check checksum checkpoint explain describe desc call exec execute do declare prepare
            deallocate open close fetch move copy load unload import export backup restore attach detach pragma listen
            notify unlisten discard flush purge kill handler if while print dbcc bulk enable disable where and or from
            join inner left right order group having limit offset on using returning union as in not""".split("\\s+"));

    private Sentences() {}

    /** Whether a text is a sentence, or the beginning of one. */
    public static boolean isOne(String text) {
        Matcher words = WORDS.matcher(text);
        if (!words.matches() || words.group(1).equals(words.group(1).toUpperCase(Locale.ROOT))) {
            return false;
        }
        String first = words.group(1).toLowerCase(Locale.ROOT);
        return WRITES.contains(first) ? !writes(text) : !BEGINNINGS.contains(first);
    }

    private static boolean writes(String text) {
        SqlText read = SqlText.builder().appendAt(text, 0).build();
        return writes(read, Dialects.detect(read));
    }

    /** Whether a text that nobody is known to run writes something, rather than to speak of it. */
    public static boolean writes(SqlText text, Dialect dialect) {
        return !SqlStringClassifier.isSentence(text.text())
                && Statements.split(text, dialect).stream()
                        .flatMap(statement -> WriteFinder.writesIn(statement, dialect).stream())
                        .anyMatch(write ->
                                !(write instanceof Write.ToTable table) || SqlStringClassifier.readsAsSql(table));
    }
}
