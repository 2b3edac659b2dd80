package dev.fencing.database.live;

/**
 * A database object, with the SQL statement that creates it.
 *
 * @param kind the type of object, such as {@code table}, {@code trigger} or {@code routine}
 * @param schema empty if the database has no schemas
 */
record LiveDefinition(String kind, String schema, String name, String sql) {

    /**
     * Returns the made-up file path under which reports show this object, such as
     * {@code database/public/table/stock.sql}.
     */
    String path() {
        String folder = schema.isEmpty() ? "" : schema + "/";
        return "database/" + folder + kind + "/" + name + ".sql";
    }
}
