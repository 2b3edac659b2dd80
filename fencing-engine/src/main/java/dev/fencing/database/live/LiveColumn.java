package dev.fencing.database.live;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A column of a live table, as the JDBC driver describes it.
 *
 * @param type the SQL type, with precision and scale for decimal types
 * @param defaultValue the default value as the database stores it, or an empty string if there is none
 */
record LiveColumn(String name, String type, boolean nullable, String defaultValue) {

    /** An integer default as databases store it: {@code 0}, {@code '0'::bigint}, {@code ((0))}. */
    private static final Pattern INTEGER = Pattern.compile("[('\\s]*(-?\\d+)[)'\\s]*(::[\\w\\s]+)?");

    boolean hasName(String other) {
        return name.toLowerCase(Locale.ROOT).equals(other);
    }

    /**
     * Returns this column's line in {@code CREATE TABLE}, such as {@code "epoch" bigint DEFAULT 0 NOT NULL}. A default
     * that is not an integer is omitted, because only epoch columns are checked.
     */
    String ddl(String quote) {
        Matcher integer = INTEGER.matcher(defaultValue);
        String defaultClause = integer.matches() ? " DEFAULT " + integer.group(1) : "";
        return quoted(name, quote) + " " + type + defaultClause + (nullable ? "" : " NOT NULL");
    }

    static String quoted(String name, String quote) {
        return quote + name.replace(quote, quote + quote) + quote;
    }
}
