package dev.fencing.baseline;

import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads JSON one value at a time. The checker runs on users' processor paths, where it may not add a JSON library. */
final class JsonReader {

    private static final int MAX_DEPTH = 100;
    private static final Pattern LITERAL =
            Pattern.compile("true|false|null|-?(?:0|[1-9]\\d*+)(?:\\.\\d++)?(?:[eE][+-]?\\d++)?");
    private static final Pattern COUNT = Pattern.compile("(?:0|[1-9]\\d{0,8})(?![\\d.eE])");
    private static final Pattern CODE_UNIT = Pattern.compile("u\\p{XDigit}{4}");

    private final String text;
    private int at;
    private int depth;

    JsonReader(String text) {
        this.text = text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** Reads an object. The callback gets each name and must read or skip its value. */
    void object(Consumer<String> member) {
        open('{');
        for (boolean first = true; !isNext('}'); first = false) {
            if (!first) {
                expect(',');
            }
            String name = string();
            expect(':');
            member.accept(name);
        }
        close('}');
    }

    /** Reads an array. The callback must read or skip one value. Commas are optional, because git can lose one. */
    void array(Runnable element) {
        open('[');
        while (!isNext(']')) {
            if (isNext(',')) {
                at++;
            } else {
                element.run();
            }
        }
        close(']');
    }

    String string() {
        expect('"');
        StringBuilder value = new StringBuilder();
        while (at < text.length() && text.charAt(at) >= ' ') {
            char c = text.charAt(at++);
            if (c == '"') {
                return value.toString();
            }
            value.append(c == '\\' ? escape() : c);
        }
        throw error("unterminated string");
    }

    int count() {
        skipSpace();
        return Integer.parseInt(match(COUNT, "expected a whole number"));
    }

    void skipValue() {
        if (isNext('{')) {
            object(name -> skipValue());
        } else if (isNext('[')) {
            array(this::skipValue);
        } else if (isNext('"')) {
            string();
        } else {
            match(LITERAL, "expected a JSON value");
        }
    }

    void end() {
        skipSpace();
        if (at < text.length()) {
            throw error("expected the end of the file");
        }
    }

    /** Describes a problem at the current position. */
    IllegalArgumentException error(String problem) {
        long line = 1 + text.chars().limit(at).filter(c -> c == '\n').count();
        return new IllegalArgumentException(
                problem + " at line " + line + ", column " + (at - text.lastIndexOf('\n', at - 1)));
    }

    private void open(char bracket) {
        expect(bracket);
        if (++depth > MAX_DEPTH) {
            throw error("nested too deeply");
        }
    }

    private void close(char bracket) {
        expect(bracket);
        depth--;
    }

    private char escape() {
        int simple = at < text.length() ? "\"\\/bfnrt".indexOf(text.charAt(at)) : -1;
        if (simple < 0) {
            return (char) Integer.parseInt(match(CODE_UNIT, "invalid escape").substring(1), 16);
        }
        at++;
        return "\"\\/\b\f\n\r\t".charAt(simple);
    }

    private String match(Pattern pattern, String problem) {
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) {
            throw error(problem);
        }
        at = matcher.end();
        return matcher.group();
    }

    private void expect(char c) {
        if (!isNext(c)) {
            throw error("expected '" + c + "'");
        }
        at++;
    }

    private boolean isNext(char c) {
        skipSpace();
        return at < text.length() && text.charAt(at) == c;
    }

    private void skipSpace() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }
}
