package dev.fencing.input.format;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;

/** Chooses the dialect of a file. */
@FunctionalInterface
public interface DialectChoice {

    Dialect of(String path, SqlText text);
}
