package dev.fencing.java.program.kotlin;

import java.util.regex.Pattern;

/**
 * Marks in unfinished Java text, for variables, for calls and for positions in the Kotlin file. They use private
 * characters.
 */
final class TextMarks {

    static final Pattern VARIABLE = Pattern.compile("\uE000([^\uE001]*+)\uE001");
    static final Pattern POSITION = Pattern.compile("\uE002(\\d++)\uE003");

    static final Pattern CALL = Pattern.compile("\uE004(\\d++)\uE005");

    private TextMarks() {}

    static String variable(String name) {
        return "\uE000" + name + "\uE001";
    }

    static String position(int offset) {
        return "\uE002" + offset + "\uE003";
    }

    static String call(int number) {
        return "\uE004" + number + "\uE005";
    }

    /** Removes all marks but those of positions. */
    static String finished(String text) {
        return CALL.matcher(VARIABLE.matcher(text).replaceAll("$1")).replaceAll("");
    }

    static String literal(String value) {
        StringBuilder text = new StringBuilder("\"");
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            switch (c) {
                case '"', '\\' -> text.append('\\').append(c);
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                default ->
                    text.append(c >= '\uE000' && c <= '\uE005' ? "\\u" + Integer.toHexString(c) : String.valueOf(c));
            }
        }
        return text.append('"').toString();
    }
}
