package dev.fencing.sql;

import java.util.Locale;
import java.util.Set;

/** Recognises SQL files by their extension. */
public final class SqlFiles {

    private static final Set<String> EXTENSIONS = Set.of(
            "sql", "ddl", "dml", "psql", "pgsql", "mysql", "tsql", "plsql", "pls", "plb", "pks", "pkb", "pck", "prc",
            "fnc", "trg", "vw", "tab");

    private SqlFiles() {}

    /**
     * Returns whether a file has an SQL extension.
     *
     * @param name the file name, with or without its directory
     */
    public static boolean hasSqlExtension(String name) {
        return EXTENSIONS.contains(name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT));
    }
}
