package dev.fencing.database;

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
     * Returns this column's line in {@code CREATE TABLE}. Only an integer default is included, because no other default
     * matters for an epoch column.
     */
    String ddl(String quote) {
        Matcher whole = INTEGER.matcher(defaultValue);
        String start = whole.matches() ? " DEFAULT " + whole.group(1) : "";
        return quoted(name, quote) + " " + type + start + (nullable ? "" : " NOT NULL");
    }

    static String quoted(String name, String quote) {
        return quote + name.replace(quote, quote + quote) + quote;
    }
}
