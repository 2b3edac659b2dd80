package dev.fencing.sql.syntax.dialect;

import dev.fencing.sql.Dialect;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Guesses the dialect from syntax that only one database accepts. */
public final class DialectHints {

    /** Only this many characters are searched; a script that has no hint by then is unlikely to have one later. */
    static final int MAX_SEARCHED = 200_000;

    /** Fingerprints depend on these hints, so add new ones to {@link #IN_CODE}. */
    private static final List<Hint> COMMON = List.of(
            Hint.anywhere("mysql", "`", "\\w{1,64}`"),
            Hint.anywhere("mysql", "ON", "[ \\t]{1,9}DUPLICATE[ \\t]{1,9}KEY\\b"),
            Hint.anywhere("mysql", "ENGINE", " {0,3}= {0,3}InnoDB"),
            Hint.anywhere("mysql", "AUTO_INCREMENT", "\\b"),
            Hint.anywhere("mysql", "/*!", "\\d{5}"),
            Hint.anywhere("mysql", "PREPARE ", " {0,2}\\w{1,64} {1,3}FROM\\b"),
            Hint.anywhere("sqlserver", "[dbo]", ""),
            Hint.anywhere("sqlserver", "dbo.", ""),
            Hint.anywhere("sqlserver", "NVARCHAR(MAX)", ""),
            Hint.anywhere("sqlserver", "IDENTITY", " ?\\(\\d{1,9},"),
            Hint.anywhere("sqlserver", "DECLARE", "[ \\t]{1,9}@"),
            Hint.anywhere("sqlserver", "SYSDATETIME(", ""),
            Hint.anywhere("sqlserver", "@@ROWCOUNT", "\\b"),
            Hint.anywhere("sqlserver", "GETDATE()", ""),
            Hint.anywhere("oracle", "VARCHAR2", "\\b"),
            Hint.anywhere("oracle", "NUMBER", " ?\\("),
            Hint.anywhere("oracle", "SYSDATE", "\\b(?!\\()"),
            Hint.anywhere("oracle", "DBMS_", "\\w"),
            Hint.anywhere("postgresql", "$", "\\w{0,30}\\$"),
            Hint.anywhere("postgresql", "plpgsql", "\\b"),
            Hint.anywhere("postgresql", "BIGSERIAL", "\\b"),
            Hint.anywhere("postgresql", "TIMESTAMPTZ", "\\b"),
            Hint.anywhere("postgresql", "JSONB", "\\b"),
            Hint.anywhere("postgresql", "FROM ", " {0,2}stdin\\b").endingSearch(),
            Hint.firstOnLine("postgresql", "\\", "(?:set|if|echo|pset|connect)\\b"),
            Hint.anywhere("postgresql", "\\g", "(?:set|exec)\\b"),
            Hint.anywhere("sqlite", "AUTOINCREMENT", "\\b"),
            Hint.inFirstColumn("sqlite", "PRAGMA ", ""),
            Hint.anywhere("sqlite", "INSERT ", " {0,2}OR {1,3}(?:REPLACE|IGNORE|ABORT)\\b"),
            Hint.anywhere("sqlite", "WITHOUT ROWID", "\\b"),
            Hint.inFirstColumn("sqlite", ".", "(?:import|mode|headers?|read|bail|separator)\\b"));

    private static final Hint GO = Hint.firstOnLine("sqlserver", "GO", "[ \\t]{0,20}$");
    private static final Hint SLASH = Hint.firstOnLine("oracle", "/", "[ \\t]{0,20}$");

    private static final List<Hint> IN_CODE = with(
            COMMON,
            Hint.anywhere("mysql", "DELIMITER", "\\s").startingStatement().endingSearch(),
            Hint.firstOnLine("mysql", "DELIMITER", "\\s{1,9}(?:\\$\\$|//|;;)").endingSearch(),
            Hint.anywhere("mysql", "UPDATE", "\\s{1,40}(?:IGNORE|LOW_PRIORITY)\\s"),
            Hint.anywhere("mysql", "DELETE", "\\s{1,40}(?:IGNORE|LOW_PRIORITY)\\s"),
            Hint.anywhere("mysql", "SET", "[\\s@]{1,9}(?:SESSION[ .])?sql_mode\\b")
                    .startingStatement(),
            Hint.anywhere("postgresql", "standard_conforming_strings", "\\b"),
            Hint.anywhere("postgresql", "#", "(?:>>?|-) {0,3}(?:'\\{|\\?|:\\w|#\\{|ARRAY\\b|CAST\\b)"),
            Hint.anywhere("postgresql", "\\copy", "\\s").startingStatement().endingSearch(),
            Hint.anywhere("mysql", "/*M!", "\\d{5}"),
            Hint.anywhere("sqlite", "UPDATE ", " {0,2}OR {1,3}(?:REPLACE|IGNORE|ABORT)\\b"),
            Hint.anywhere("sqlserver", "FROM #", "\\w{1,64}+(?!#)"),
            Hint.anywhere("sqlserver", "JOIN #", "\\w{1,64}+(?!#)"),
            Hint.firstOnLine("oracle", "PROMPT", "\\s").startingStatement().endingSearch(),
            Hint.firstOnLine("oracle", "REM", "(?:ARK)?\\s").startingStatement().endingSearch());

    private static final HintSearch WITHOUT_MARKERS = new HintSearch(IN_CODE);
    private static final HintSearch WITH_MARKERS = new HintSearch(with(IN_CODE, GO, SLASH));
    private static final HintSearch STORED =
            new HintSearch(with(COMMON, GO, SLASH, Hint.firstOnLine("mysql", "DELIMITER", "[ \\t]")));

    /** Syntax that is typical of one database but also accepted by another. Used only if there is no other hint. */
    private static final HintSearch WEAK_HINTS = new HintSearch(List.of(
            Hint.anywhere("oracle", "FROM ", " {0,2}DUAL\\b"),
            Hint.anywhere("postgresql", "ON ", " {0,8}CONFLICT\\b"),
            Hint.anywhere("postgresql", "::", "[a-z]")));

    private DialectHints() {}

    /** Returns the id of the dialect that the code suggests; {@code auto} if it suggests none or several. */
    public static String in(String text) {
        Set<String> found = strong(text, true);
        return only(found.isEmpty() ? weak(text) : found);
    }

    /**
     * Returns the databases whose own syntax occurs in the code.
     *
     * @param markersCount whether a line with only {@code GO} or {@code /} is such syntax
     */
    public static Set<String> strong(String text, boolean markersCount) {
        return inCode(markersCount ? WITH_MARKERS : WITHOUT_MARKERS, text);
    }

    /** Returns the databases of which the code is only typical. */
    public static Set<String> weak(String text) {
        return inCode(WEAK_HINTS, text);
    }

    /** Returns the dialect in which baselines hash a text. Hints in strings and comments count for that. */
    public static Dialect stored(String text) {
        String prefix = prefix(text);
        Set<String> found = STORED.dialectsIn(prefix, null);
        return DialectNames.named(only(found.isEmpty() ? WEAK_HINTS.dialectsIn(prefix, null) : found));
    }

    private static Set<String> inCode(HintSearch hints, String text) {
        String prefix = prefix(text);
        return hints.dialectsIn(prefix, new CodePositions(prefix));
    }

    private static String prefix(String text) {
        return text.substring(0, Math.min(text.length(), MAX_SEARCHED));
    }

    private static String only(Set<String> dialects) {
        return dialects.size() == 1 ? dialects.iterator().next() : "auto";
    }

    private static List<Hint> with(List<Hint> hints, Hint... more) {
        return Stream.concat(hints.stream(), Stream.of(more)).toList();
    }
}
