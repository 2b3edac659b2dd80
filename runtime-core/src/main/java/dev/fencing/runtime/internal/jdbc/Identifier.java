package dev.fencing.runtime.internal.jdbc;

import java.util.Locale;
import java.util.regex.Pattern;

/** The name of a table, column or sequence. It is a plain identifier, and therefore safe to put in SQL. */
public final class Identifier {

    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_$]{0,62}");
    private static final Pattern QUOTED_SCHEMA = Pattern.compile("([\"`])[\\p{L}\\p{N}_$ -]{1,64}\\1");
    private static final Pattern STATUS = Pattern.compile("[A-Za-z0-9_-]{1,63}");

    private Identifier() {}

    /** Validates and returns the name of a table or sequence, with or without its schema, which may be quoted. */
    public static String table(String name) {
        int dot = name.indexOf('.');
        if (dot < 0) {
            return column(name);
        }
        String schema = name.substring(0, dot);
        return (QUOTED_SCHEMA.matcher(schema).matches() ? schema : column(schema)) + "."
                + column(name.substring(dot + 1));
    }

    /** Whether the text is a schema's name as {@link #table} accepts it. */
    public static boolean isSchema(String text) {
        return NAME.matcher(text).matches() || QUOTED_SCHEMA.matcher(text).matches();
    }

    /** Returns a table's name without the quotes of its schema, as the catalogue has it. */
    public static String unquoted(String table) {
        return table.replace("`", "").replace("\"", "");
    }

    /** Returns a schema's name as it must be written in SQL, given the database's quote character. */
    public static String schema(String name, String quote) {
        return NAME.matcher(name).matches() && name.equals(name.toLowerCase(Locale.ROOT)) ? name : quote + name + quote;
    }

    /** Validates and returns the name of a column. */
    public static String column(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("Not a plain SQL identifier: \"" + name + "\"");
        }
        return name;
    }

    /** Validates and returns a value of the status column, which is put in SQL as a literal. */
    public static String status(String value) {
        if (!STATUS.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    "A status must have 1 to 63 letters, digits, hyphens or underscores: \"" + value + "\"");
        }
        return value;
    }
}
