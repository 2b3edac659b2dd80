package dev.fencing.sql.dialect;

import dev.fencing.sql.Chars;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Guesses the dialect from syntax that only one database accepts. */
public final class DialectHints {

    /** Only this many characters are searched; a script that has no hint by then is unlikely to have one later. */
    private static final int MAX_SEARCHED = 200_000;

    /**
     * Matches the positions where a hint can begin: not inside a word, and not at white space except at the start of a
     * line. This rejects most positions before any hint is tried.
     */
    private static final String OUTSIDE_WORDS = "(?:^|(?=\\S))(?!(?<=\\w)\\w)";

    /**
     * Syntax that identifies a database, with one named group per dialect. Each alternative starts with fixed text or
     * at the start of a line, and has a bounded length, so matching takes linear time.
     */
    private static final Pattern HINTS = Pattern.compile(
            OUTSIDE_WORDS
                    + "(?:(?<mysql>^[ \\t]{0,20}DELIMITER[ \\t]|`\\w{1,64}`|ON[ \\t]{1,9}DUPLICATE[ \\t]{1,9}KEY\\b|ENGINE[ ]{0,3}=[ ]{0,3}InnoDB|AUTO_INCREMENT\\b|/\\*!\\d{5}|PREPARE[ ]{1,3}\\w{1,64}[ ]{1,3}FROM\\b)"
                    + "|(?<sqlserver>^[ \\t]{0,20}GO[ \\t]{0,20}$|\\[dbo\\]|dbo\\.|NVARCHAR\\(MAX\\)|IDENTITY[ ]?\\(\\d{1,9},|DECLARE[ \\t]{1,9}@|SYSDATETIME\\(|@@ROWCOUNT\\b|GETDATE\\(\\))"
                    + "|(?<oracle>^[ \\t]{0,20}/[ \\t]{0,20}$|VARCHAR2\\b|NUMBER[ ]?\\(|SYSDATE\\b(?!\\()|DBMS_\\w)"
                    + "|(?<postgresql>\\$\\w{0,30}\\$|plpgsql\\b|BIGSERIAL\\b|TIMESTAMPTZ\\b|JSONB\\b|FROM[ ]{1,3}stdin\\b|^[ \\t]{0,20}\\\\(?:set|if|echo|pset|connect)\\b|\\\\g(?:set|exec)\\b)"
                    + "|(?<sqlite>AUTOINCREMENT\\b|^PRAGMA[ ]|INSERT[ ]{1,3}OR[ ]{1,3}(?:REPLACE|IGNORE|ABORT)\\b|WITHOUT[ ]ROWID\\b|^\\.(?:import|mode|headers?|read|bail|separator)\\b))",
            Pattern.CASE_INSENSITIVE | Pattern.MULTILINE);

    /** Syntax that is typical of one database but also accepted by another. Used only if there is no other hint. */
    private static final Pattern WEAK_HINTS = Pattern.compile(
            OUTSIDE_WORDS + "(?:(?<oracle>FROM[ ]{1,3}DUAL\\b)|(?<postgresql>ON[ ]{1,9}CONFLICT\\b|::[a-z]))",
            Pattern.CASE_INSENSITIVE);

    private static final List<String> NAMES = List.of("mysql", "sqlserver", "oracle", "postgresql", "sqlite");

    private DialectHints() {}

    /** Returns the id of the dialect that the hints suggest; {@code auto} if they suggest none or several. */
    public static String in(Chars text) {
        String prefix = text.substring(0, Math.min(text.length(), MAX_SEARCHED));
        Set<String> found = found(HINTS, NAMES, prefix);
        Set<String> best = found.isEmpty() ? found(WEAK_HINTS, List.of("oracle", "postgresql"), prefix) : found;
        return best.size() == 1 ? best.iterator().next() : "auto";
    }

    private static Set<String> found(Pattern pattern, List<String> names, String text) {
        Set<String> found = new HashSet<>();
        Matcher hints = pattern.matcher(text);
        while (found.size() < 2 && hints.find()) {
            names.stream().filter(name -> hints.start(name) >= 0).forEach(found::add);
        }
        return found;
    }
}
