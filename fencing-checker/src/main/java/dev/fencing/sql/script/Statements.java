package dev.fencing.sql.script;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import java.util.List;

/** Splits a script into statements. */
public final class Statements {

    private Statements() {}

    /**
     * Returns the statements of a script in order. Commands of the command-line client are left out, except those that
     * may write, such as psql's {@code \copy} and SQLite's {@code .import}.
     *
     * <p>A routine body belongs to the statement that creates it. If it is unclear whether a statement ends at some
     * point, the text is not split there.
     */
    public static List<Statement> split(SqlText text, Dialect dialect) {
        return new Splitter(text, dialect).split();
    }
}
