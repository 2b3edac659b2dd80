package dev.fencing.database;

/**
 * A database object, as the statement that creates it.
 *
 * @param kind {@code table}, {@code trigger}, {@code routine}, …
 * @param schema empty if the database has no schemas
 */
record Definition(String kind, String schema, String name, String sql) {

    /** Returns its path in reports, which cannot clash with a project's files. */
    String path() {
        String folder = schema.isEmpty() ? "" : schema + "/";
        return "database/" + folder + kind + "/" + name + ".sql";
    }
}
