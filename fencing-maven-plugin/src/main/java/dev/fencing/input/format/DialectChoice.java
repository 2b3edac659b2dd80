package dev.fencing.input.format;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.ScriptRunner;
import dev.fencing.sql.SqlText;

/** Chooses the SQL dialect in which a file is parsed, given its path and text. */
@FunctionalInterface
public interface DialectChoice {

    Dialect of(String path, SqlText text);

    /** The same for a script that a tool prepares for the database. */
    default Dialect of(String path, SqlText text, ScriptRunner runner) {
        return of(path, text);
    }
}
