package dev.fencing.sql.dialect;

import dev.fencing.sql.Chars;
import java.util.List;
import java.util.Set;

/** Guesses the dialect from syntax that only one database accepts. */
public final class DialectHints {

    /** Only this many characters are searched; a script that has no hint by then is unlikely to have one later. */
    private static final int MAX_SEARCHED = 200_000;

    private static final HintSearch HINTS = new HintSearch(List.of(
            Hint.firstOnLine("mysql", "DELIMITER", "[ \\t]"),
            Hint.anywhere("mysql", "`", "\\w{1,64}`"),
            Hint.anywhere("mysql", "ON", "[ \\t]{1,9}DUPLICATE[ \\t]{1,9}KEY\\b"),
            Hint.anywhere("mysql", "ENGINE", " {0,3}= {0,3}InnoDB"),
            Hint.anywhere("mysql", "AUTO_INCREMENT", "\\b"),
            Hint.anywhere("mysql", "/*!", "\\d{5}"),
            Hint.anywhere("mysql", "PREPARE ", " {0,2}\\w{1,64} {1,3}FROM\\b"),
            Hint.firstOnLine("sqlserver", "GO", "[ \\t]{0,20}$"),
            Hint.anywhere("sqlserver", "[dbo]", ""),
            Hint.anywhere("sqlserver", "dbo.", ""),
            Hint.anywhere("sqlserver", "NVARCHAR(MAX)", ""),
            Hint.anywhere("sqlserver", "IDENTITY", " ?\\(\\d{1,9},"),
            Hint.anywhere("sqlserver", "DECLARE", "[ \\t]{1,9}@"),
            Hint.anywhere("sqlserver", "SYSDATETIME(", ""),
            Hint.anywhere("sqlserver", "@@ROWCOUNT", "\\b"),
            Hint.anywhere("sqlserver", "GETDATE()", ""),
            Hint.firstOnLine("oracle", "/", "[ \\t]{0,20}$"),
            Hint.anywhere("oracle", "VARCHAR2", "\\b"),
            Hint.anywhere("oracle", "NUMBER", " ?\\("),
            Hint.anywhere("oracle", "SYSDATE", "\\b(?!\\()"),
            Hint.anywhere("oracle", "DBMS_", "\\w"),
            Hint.anywhere("postgresql", "$", "\\w{0,30}\\$"),
            Hint.anywhere("postgresql", "plpgsql", "\\b"),
            Hint.anywhere("postgresql", "BIGSERIAL", "\\b"),
            Hint.anywhere("postgresql", "TIMESTAMPTZ", "\\b"),
            Hint.anywhere("postgresql", "JSONB", "\\b"),
            Hint.anywhere("postgresql", "FROM ", " {0,2}stdin\\b"),
            Hint.firstOnLine("postgresql", "\\", "(?:set|if|echo|pset|connect)\\b"),
            Hint.anywhere("postgresql", "\\g", "(?:set|exec)\\b"),
            Hint.anywhere("sqlite", "AUTOINCREMENT", "\\b"),
            Hint.inFirstColumn("sqlite", "PRAGMA ", ""),
            Hint.anywhere("sqlite", "INSERT ", " {0,2}OR {1,3}(?:REPLACE|IGNORE|ABORT)\\b"),
            Hint.anywhere("sqlite", "WITHOUT ROWID", "\\b"),
            Hint.inFirstColumn("sqlite", ".", "(?:import|mode|headers?|read|bail|separator)\\b")));

    /** Syntax that is typical of one database but also accepted by another. Used only if there is no other hint. */
    private static final HintSearch WEAK_HINTS = new HintSearch(List.of(
            Hint.anywhere("oracle", "FROM ", " {0,2}DUAL\\b"),
            Hint.anywhere("postgresql", "ON ", " {0,8}CONFLICT\\b"),
            Hint.anywhere("postgresql", "::", "[a-z]")));

    private DialectHints() {}

    /** Returns the id of the dialect that the hints suggest; {@code auto} if they suggest none or several. */
    public static String in(Chars text) {
        String prefix = text.substring(0, Math.min(text.length(), MAX_SEARCHED));
        Set<String> found = HINTS.dialectsIn(prefix);
        Set<String> best = found.isEmpty() ? WEAK_HINTS.dialectsIn(prefix) : found;
        return best.size() == 1 ? best.iterator().next() : "auto";
    }
}
