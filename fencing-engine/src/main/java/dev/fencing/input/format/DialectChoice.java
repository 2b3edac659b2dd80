package dev.fencing.input.format;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.ScriptRunner;
import dev.fencing.sql.SqlText;

/** Chooses the SQL dialect in which a file is parsed, given its path and text. */
@FunctionalInterface
public interface DialectChoice {

    Dialect of(String path, SqlText text);

    /** Returns the dialect of a script that a tool, such as Liquibase, changes before the database sees it. */
    default Dialect of(String path, SqlText text, ScriptRunner runner) {
        return of(path, text);
    }
}
