package dev.fencing.java.values;

import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Judges the SQL that a query builder pastes into its statement. */
public final class RawSql {
    private static final Pattern PART = Pattern.compile("(?i)'[^']*+'|[();']|--|\\b(?:X?OR|CASE|END)\\b");

    private RawSql() {}

    /** Whether a text can switch off the conditions beside it, as {@code a OR b} does in {@code a OR b AND c}. */
    public static boolean isLoose(TextExpression sql) {
        return Expansion.strings(sql).anyMatch(RawSql::isLoose);
    }

    private static boolean isLoose(String sql) {
        int depth = 0;
        for (Matcher part = PART.matcher(sql); part.find(); ) {
            String word = part.group().toUpperCase(Locale.ROOT);
            if (word.equals("(") || word.equals("CASE")) {
                depth++;
            } else if (word.equals(")") || (word.equals("END") && depth > 0)) {
                depth--;
            }
            if (depth < 0
                    || (depth == 0 && word.endsWith("OR"))
                    || Set.of("--", ";", "'").contains(word)) {
                return true;
            }
        }
        return depth != 0;
    }
}
