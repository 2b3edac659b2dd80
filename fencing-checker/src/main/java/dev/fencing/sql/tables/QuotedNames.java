package dev.fencing.sql.tables;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses names in options, which may be quoted with double quotes, backticks or square brackets. */
final class QuotedNames {

    private static final Pattern BARE = Pattern.compile("[\\p{L}_][\\p{L}\\p{M}\\p{N}_$#]*");

    private QuotedNames() {}

    /** Splits a text at the separators outside quotes. */
    static List<String> split(String text, char separator) {
        List<String> parts = new ArrayList<>();
        int from = 0;
        char quote = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (quote != 0) {
                quote = c == quote ? 0 : quote;
            } else if (c == '"' || c == '`') {
                quote = c;
            } else if (c == '[') {
                quote = ']';
            } else if (c == separator) {
                parts.add(text.substring(from, i));
                from = i + 1;
            }
        }
        parts.add(text.substring(from));
        return parts;
    }

    /** Parses {@code table}, {@code schema.table} or {@code database.schema.table}. The database is ignored. */
    static Optional<TableName> table(String text) {
        List<String> names = new ArrayList<>();
        for (String part : split(text, '.')) {
            Optional<String> name = column(part.strip());
            if (name.isEmpty()) {
                return Optional.empty();
            }
            names.add(name.get());
        }
        return switch (names.size()) {
            case 1 -> Optional.of(TableName.of(names.get(0)));
            case 2, 3 -> Optional.of(TableName.of(names.get(names.size() - 2), names.get(names.size() - 1)));
            default -> Optional.empty();
        };
    }

    /** Returns a column name without its quotes, in lower case; empty if it is invalid. */
    static Optional<String> column(String text) {
        if (BARE.matcher(text).matches()) {
            return Optional.of(text.toLowerCase(Locale.ROOT));
        }
        return quoted(text).map(name -> name.toLowerCase(Locale.ROOT));
    }

    /** Returns the name between the quotes, or empty if the text is not a quoted name. */
    static Optional<String> quoted(String text) {
        if (text.length() > 2) {
            char first = text.charAt(0);
            char last = text.charAt(text.length() - 1);
            boolean quoted = first == '[' ? last == ']' : (first == '"' || first == '`') && last == first;
            String name = text.substring(1, text.length() - 1);
            if (quoted && !name.isBlank() && name.indexOf(last) < 0) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }
}
