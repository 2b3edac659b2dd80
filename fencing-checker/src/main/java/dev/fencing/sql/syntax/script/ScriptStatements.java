package dev.fencing.sql.syntax.script;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** Splits a script into statements. */
public final class ScriptStatements {

    private ScriptStatements() {}

    /**
     * Returns the statements of a script in order. Commands of the command-line client are left out, except those that
     * may write, such as psql's {@code \copy} and SQLite's {@code .import}.
     *
     * <p>A routine body belongs to the statement that creates it. If it is unclear whether a statement ends at some
     * point, the text is not split there.
     */
    public static List<ScriptStatement> split(SqlText text, Dialect dialect) {
        return read(text, dialect).statements();
    }

    /** Splits a text, and also tells how well it suits the dialect. */
    public static Split read(SqlText text, Dialect dialect) {
        return new Splitter(text, dialect).split(start -> start, false);
    }

    /**
     * Reads parts of a text, until the dialect rejects one.
     *
     * @param nextStart given the start of a statement, returns that of the next one to read, which may be the same
     */
    public static Split attempt(SqlText text, Dialect dialect, IntUnaryOperator nextStart) {
        return new Splitter(text, dialect).split(nextStart, true);
    }
}
