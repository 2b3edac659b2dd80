package cases.text;

/** How the tables are called in the database that is used. */
abstract class TableNaming {

    protected String getTableName(String name) {
        return Schemas.inSchema(System.getProperty("schema"), name);
    }

    /** With the prefix that it was installed with. */
    protected String installedTable(String name) {
        return System.getProperty("prefix") + name;
    }
}

final class Schemas {

    private Schemas() {}

    static String inSchema(String schema, String table) {
        return schema == null ? table : schema + "." + table;
    }

    /** What it makes of the text, nothing says. */
    static String chosen(String key) {
        return System.getProperty(key);
    }
}
