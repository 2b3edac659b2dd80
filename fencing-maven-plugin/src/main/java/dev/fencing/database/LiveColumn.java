package dev.fencing.database;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A column, as the driver describes it.
 *
 * @param type the SQL type, with its precision where that matters
 * @param defaultValue the default value as the database stores it, if there is one
 */
record LiveColumn(String name, String type, boolean nullable, String defaultValue) {

    /** An integer default as databases store it: {@code 0}, {@code '0'::bigint}, {@code ((0))}. */
    private static final Pattern INTEGER = Pattern.compile("[('\\s]*(-?\\d+)[)'\\s]*(::[\\w\\s]+)?");

    boolean hasName(String other) {
        return name.toLowerCase(Locale.ROOT).equals(other);
    }

    /**
     * Returns its line in {@code CREATE TABLE}. Defaults other than numbers do not matter to an epoch and are omitted.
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
