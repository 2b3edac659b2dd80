package dev.fencing.sql.script;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import java.util.List;

/** Splits a script into statements. */
public final class Statements {

    private Statements() {}

    /**
     * Returns the statements of a script in order. Client commands are left out, except those that write
     * ({@code \copy}, {@code .import}).
     *
     * <p>A routine body belongs to the statement that creates it. If a boundary is ambiguous, the text stays in one
     * statement.
     */
    public static List<Statement> split(SqlText text, Dialect dialect) {
        return new Splitter(text, dialect).split();
    }
}
