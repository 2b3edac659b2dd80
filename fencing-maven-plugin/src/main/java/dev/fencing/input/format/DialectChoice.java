package dev.fencing.input.format;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;

/** Chooses the SQL dialect in which a file is parsed, given its path and text. */
@FunctionalInterface
public interface DialectChoice {

    Dialect of(String path, SqlText text);
}
