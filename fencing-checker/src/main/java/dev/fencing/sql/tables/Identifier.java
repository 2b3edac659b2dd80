package dev.fencing.sql.tables;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * One part of a name, in the case in which it is written.
 *
 * @param text the name without its quotes
 */
public record Identifier(String text, boolean quoted) {

    private static final Pattern CAPITALS = Pattern.compile("[A-Z]++");

    /** Parses a name that may be in double quotes, backticks or square brackets. */
    public static Identifier parse(String written) {
        String name = written.strip();
        return QuotedNames.quoted(name)
                .map(text -> new Identifier(text, true))
                .orElseGet(() -> new Identifier(name, false));
    }

    public String lowerCase() {
        return text.toLowerCase(Locale.ROOT);
    }

    /** Returns the name that PostgreSQL stores. Without quotes, it folds only the letters of ASCII. */
    public String onPostgreSql() {
        return quoted
                ? text
                : CAPITALS.matcher(text).replaceAll(found -> found.group().toLowerCase(Locale.ROOT));
    }

    /** Returns the form that {@link #parse} reads. */
    @Override
    public String toString() {
        return quoted ? '"' + text + '"' : text;
    }
}
