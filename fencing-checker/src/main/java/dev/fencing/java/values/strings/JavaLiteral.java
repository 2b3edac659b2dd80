package dev.fencing.java.values.strings;

import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A Java string, text block or character literal, with the source position of each character.
 *
 * @param text the value; a decoded escape maps to the position of its backslash
 * @param end the end offset of the literal in the source, exclusive
 */
public record JavaLiteral(SqlText text, int end) {

    /** Parses the literal whose opening quote is at {@code start}; empty if there is none or it is unterminated. */
    public static Optional<JavaLiteral> at(String source, int start) {
        if (source.startsWith("\"\"\"", start)) {
            return block(source, start);
        }
        if (start >= source.length() || (source.charAt(start) != '"' && source.charAt(start) != '\'')) {
            return Optional.empty();
        }
        int end = closing(source, start + 1, source.substring(start, start + 1));
        if (end < 0) {
            return Optional.empty();
        }
        SqlText.Builder text = SqlText.builder();
        unescape(source, start + 1, end, text);
        return Optional.of(new JavaLiteral(text.build(), end + 1));
    }

    /**
     * Parses the literal at {@code start} and those concatenated to it with {@code +}, which javac folds into one.
     *
     * @param value the folded value from javac; if the source does not match it, all its characters map to
     *     {@code start}
     */
    public static SqlText joined(String source, int start, String value) {
        SqlText.Builder text = SqlText.builder();
        int at = start;
        while (at >= 0) {
            Optional<JavaLiteral> next = at(source, at);
            if (next.isEmpty()) {
                break;
            }
            text.append(next.get().text());
            if (text.length() >= value.length()) {
                break;
            }
            at = nextLiteral(source, next.get().end());
        }
        SqlText found = text.build();
        boolean same = found.length() == value.length() && found.text().equals(value.replace(SqlText.HOLE, '\uFFFD'));
        return same ? found : SqlText.builder().appendAt(value, start).build();
    }

    /** Returns the start of the next literal if only {@code +}, white space and comments precede it, otherwise -1. */
    private static int nextLiteral(String source, int from) {
        int at = from;
        while (at < source.length()) {
            char c = source.charAt(at);
            if (c == '"' || c == '\'') {
                return at;
            }
            if (source.startsWith("//", at)) {
                int line = source.indexOf('\n', at);
                at = line < 0 ? source.length() : line;
            } else if (source.startsWith("/*", at)) {
                int close = source.indexOf("*/", at + 2);
                at = close < 0 ? source.length() : close + 2;
            } else if (c == '+' || Character.isWhitespace(c)) {
                at++;
            } else {
                return -1;
            }
        }
        return -1;
    }

    private static int closing(String source, int from, String quote) {
        int at = from;
        while (at < source.length()) {
            if (source.charAt(at) == '\\') {
                at += 2;
            } else if (source.startsWith(quote, at)) {
                return at;
            } else {
                at++;
            }
        }
        return -1;
    }

    private record Line(int start, int end) {}

    /** Parses a text block, following the Java Language Specification, section 3.10.6. */
    private static Optional<JavaLiteral> block(String source, int start) {
        int end = closing(source, start + 3, "\"\"\"");
        int content = start + 3;
        while (content < source.length() && source.charAt(content) != '\n' && source.charAt(content) != '\r') {
            content++;
        }
        if (end < 0 || content >= end) {
            return Optional.empty();
        }
        List<Line> lines = lines(source, content + (source.startsWith("\r\n", content) ? 2 : 1), end);
        int indentation = indentation(source, lines);
        SqlText.Builder text = SqlText.builder();
        for (int i = 0; i < lines.size(); i++) {
            Line line = lines.get(i);
            int from = Math.min(line.end, line.start + indentation);
            int to = line.end;
            while (to > from && Character.isWhitespace(source.charAt(to - 1))) {
                to--;
            }
            unescape(source, from, to, text);
            boolean last = i == lines.size() - 1;
            boolean continues = to > from && source.charAt(to - 1) == '\\' && oddBackslashes(source, from, to);
            if (!last && !continues) {
                text.appendAt("\n", line.end);
            }
        }
        return Optional.of(new JavaLiteral(text.build(), end + 3));
    }

    private static List<Line> lines(String source, int from, int end) {
        List<Line> lines = new ArrayList<>();
        int start = from;
        int at = from;
        while (at < end) {
            char c = source.charAt(at);
            if (c == '\n' || c == '\r') {
                lines.add(new Line(start, at));
                at += c == '\r' && at + 1 < end && source.charAt(at + 1) == '\n' ? 2 : 1;
                start = at;
            } else {
                at++;
            }
        }
        lines.add(new Line(start, end));
        return lines;
    }

    /** Returns the indentation common to all lines, including the line with the closing quotes. */
    private static int indentation(String source, List<Line> lines) {
        int least = Integer.MAX_VALUE;
        for (int i = 0; i < lines.size(); i++) {
            Line line = lines.get(i);
            int at = line.start;
            while (at < line.end && Character.isWhitespace(source.charAt(at))) {
                at++;
            }
            if (at < line.end || i == lines.size() - 1) {
                least = Math.min(least, at - line.start);
            }
        }
        return least;
    }

    private static boolean oddBackslashes(String source, int from, int to) {
        int at = to;
        while (at > from && source.charAt(at - 1) == '\\') {
            at--;
        }
        return (to - at) % 2 == 1;
    }

    private static void unescape(String source, int from, int to, SqlText.Builder text) {
        int plain = from;
        int at = backslash(source, from, to);
        while (at < to) {
            text.append(source.substring(plain, at), plain);
            int next = escape(source, at, to, text);
            plain = next;
            at = backslash(source, next, to);
        }
        text.append(source.substring(Math.min(plain, to), to), plain);
    }

    /** Returns the position of the next backslash, or {@code to} if there is none before it. */
    private static int backslash(String source, int from, int to) {
        int at = from;
        while (at < to && source.charAt(at) != '\\') {
            at++;
        }
        return at;
    }

    /** Decodes one escape sequence and returns the position after it. */
    private static int escape(String source, int at, int to, SqlText.Builder text) {
        if (at + 1 >= to) {
            return to;
        }
        char c = source.charAt(at + 1);
        switch (c) {
            case 'n' -> text.appendAt("\n", at);
            case 't' -> text.appendAt("\t", at);
            case 'r' -> text.appendAt("\r", at);
            case 'b' -> text.appendAt("\b", at);
            case 'f' -> text.appendAt("\f", at);
            case 's' -> text.appendAt(" ", at);
            case 'u' -> {
                return unicode(source, at, to, text);
            }
            case '0', '1', '2', '3', '4', '5', '6', '7' -> {
                return octal(source, at, to, text);
            }
            default -> text.appendAt(String.valueOf(c), at);
        }
        return at + 2;
    }

    private static int unicode(String source, int at, int to, SqlText.Builder text) {
        int digits = at + 1;
        while (digits < to && source.charAt(digits) == 'u') {
            digits++;
        }
        if (digits + 4 > to) {
            return to;
        }
        int value = 0;
        for (int i = digits; i < digits + 4; i++) {
            int digit = Character.digit(source.charAt(i), 16);
            value = value * 16 + Math.max(0, digit);
        }
        text.appendAt(String.valueOf((char) value), at);
        return digits + 4;
    }

    private static int octal(String source, int at, int to, SqlText.Builder text) {
        int value = 0;
        int next = at + 1;
        int maxDigits = source.charAt(next) <= '3' ? 3 : 2;
        while (next < to && next <= at + maxDigits && source.charAt(next) >= '0' && source.charAt(next) <= '7') {
            value = value * 8 + source.charAt(next) - '0';
            next++;
        }
        text.appendAt(String.valueOf((char) value), at);
        return next;
    }
}
