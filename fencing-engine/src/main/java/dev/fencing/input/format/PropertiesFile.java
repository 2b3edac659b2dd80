package dev.fencing.input.format;

import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Parses a {@code .properties} file, keeping the source position of each value. */
public final class PropertiesFile {

    private final String text;
    private final List<Map.Entry<String, SqlText>> entries = new ArrayList<>();
    private int at;

    private PropertiesFile(String text) {
        this.text = text;
    }

    /** Returns the keys and values in file order. */
    public static List<Map.Entry<String, SqlText>> entries(String text) {
        PropertiesFile file = new PropertiesFile(text);
        while (file.at < text.length()) {
            file.line();
        }
        return file.entries;
    }

    private void line() {
        skipBlanks();
        if (isAtAnyOf("#!")) {
            while (at < text.length() && !isAtAnyOf("\r\n")) {
                at++;
            }
        } else {
            String key = key();
            SqlText value = value();
            if (!key.isEmpty() || value.length() > 0) {
                entries.add(Map.entry(key, value));
            }
        }
        // Skip the line end.
        at++;
    }

    private String key() {
        int start = at;
        while (at < text.length() && !isAtAnyOf("=: \t\f\r\n")) {
            at += isAtAnyOf("\\") ? 2 : 1;
        }
        String key = text.substring(start, Math.min(at, text.length())).replace("\\", "");
        skipBlanks();
        if (isAtAnyOf("=:")) {
            at++;
            skipBlanks();
        }
        return key;
    }

    private SqlText value() {
        SqlText.Builder value = SqlText.builder();
        int from = at;
        while (at < text.length() && !isAtAnyOf("\r\n")) {
            if (isAtAnyOf("\\")) {
                value.append(text.substring(from, at), from);
                at++;
                escaped(value);
                from = at;
            } else {
                at++;
            }
        }
        return value.append(text.substring(Math.min(from, text.length()), Math.min(at, text.length())), from)
                .build();
    }

    /** Parses what follows a backslash: a line continuation or an escaped character. */
    private void escaped(SqlText.Builder value) {
        if (at >= text.length()) {
            return;
        }
        if (isAtAnyOf("\r\n")) {
            at += text.startsWith("\r\n", at) ? 2 : 1;
            skipBlanks();
            return;
        }
        char escaped = text.charAt(at);
        int code = escaped == 'u' && at + 5 <= text.length() ? hexadecimal(text.substring(at + 1, at + 5)) : -1;
        value.appendAt(code >= 0 ? String.valueOf((char) code) : resolved(escaped), at - 1);
        at += code >= 0 ? 5 : 1;
    }

    private static String resolved(char escaped) {
        return switch (escaped) {
            case 'n' -> "\n";
            case 'r' -> "\r";
            case 't' -> "\t";
            case 'f' -> "\f";
            default -> String.valueOf(escaped);
        };
    }

    private static int hexadecimal(String digits) {
        boolean all = digits.chars().allMatch(digit -> Character.digit(digit, 16) >= 0);
        return all ? Integer.parseInt(digits, 16) : -1;
    }

    private void skipBlanks() {
        while (isAtAnyOf(" \t\f")) {
            at++;
        }
    }

    private boolean isAtAnyOf(String characters) {
        return at < text.length() && characters.indexOf(text.charAt(at)) >= 0;
    }
}
