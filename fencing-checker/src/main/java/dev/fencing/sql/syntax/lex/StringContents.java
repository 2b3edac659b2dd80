package dev.fencing.sql.syntax.lex;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;

/** Decodes strings and quoted names: removes the quotes and resolves escapes, keeping track of source positions. */
public record StringContents(String text, Dialect dialect, StringContents.Sink sink) {

    /** Receives the parts of the decoded content in order. */
    interface Sink {

        /** Receives a range of characters that need no decoding. */
        void plain(int from, int to);

        /** Receives the decoded value of the escape sequence at offset {@code at}. */
        void resolved(String decoded, int at);
    }

    /** Returns the content of a string token as SQL text, with each character mapped to its source position. */
    public static SqlText of(SqlText text, Token string, Dialect dialect) {
        SqlText.Builder content = SqlText.builder();
        new StringContents(text.text(), dialect, new Sink() {
                    @Override
                    public void plain(int from, int to) {
                        content.append(text.slice(from, to));
                    }

                    @Override
                    public void resolved(String decoded, int at) {
                        content.appendFor(decoded, text, at);
                    }
                })
                .decode(string.start(), string.end());
        return content.build();
    }

    /** Returns the content of the string or quoted name between {@code start} and {@code end}. */
    static String value(String text, int start, int end, Dialect dialect) {
        StringBuilder content = new StringBuilder();
        new StringContents(text, dialect, new Sink() {
                    @Override
                    public void plain(int from, int to) {
                        content.append(text.substring(from, to));
                    }

                    @Override
                    public void resolved(String decoded, int at) {
                        content.append(decoded);
                    }
                })
                .decode(start, end);
        return content.toString();
    }

    private void decode(int start, int end) {
        char first = text.charAt(start);
        switch (first) {
            case '\'' -> quoted(start + 1, end - 1, '\'', dialect.backslashEscapes());
            case '"' -> quoted(start + 1, end - 1, '"', dialect.backslashEscapes() && dialect.doubleQuotesAreStrings());
            case '`' -> quoted(start + 1, end - 1, '`', false);
            case '[' -> quoted(start + 1, end - 1, ']', false);
            case '$' -> {
                int tag = text.indexOf('$', start + 1) + 1 - start;
                sink.plain(start + tag, end - tag);
            }
            default -> {
                if (Characters.isBlank(first)) {
                    // A token that starts with white space is unquoted Java or JavaScript code (see ForeignSource), so
                    // there is nothing to decode.
                    sink.plain(start, end);
                } else {
                    prefixed(start, end);
                }
            }
        }
    }

    private void prefixed(int start, int end) {
        char first = Character.toLowerCase(text.charAt(start));
        char second = Character.toLowerCase(text.charAt(start + 1));
        if (first == 'u' && second == '&') {
            unicode(start + 3, end);
        } else if (first == 'q' || second == 'q') {
            int quote = text.indexOf('\'', start);
            sink.plain(quote + 2, end - 2);
        } else {
            boolean escapes = dialect.backslashEscapes() || (first == 'e' && dialect.escapeStrings());
            quoted(start + 2, end - 1, '\'', escapes);
        }
    }

    private void quoted(int from, int to, char mark, boolean backslash) {
        int plain = from;
        int i = from;
        while (i < to) {
            char c = text.charAt(i);
            if (c == mark) {
                sink.plain(plain, i + 1);
                i += 2;
                plain = i;
            } else if (backslash && c == '\\' && i + 1 < to) {
                sink.plain(plain, i);
                sink.resolved(escaped(text.charAt(i + 1)), i);
                i += 2;
                plain = i;
            } else {
                i++;
            }
        }
        sink.plain(plain, Math.max(plain, to));
    }

    private static String escaped(char c) {
        return switch (c) {
            case 'n' -> "\n";
            case 'r' -> "\r";
            case 't' -> "\t";
            case 'b' -> "\b";
            case 'f' -> "\f";
            case '0' -> "\0";
            default -> String.valueOf(c);
        };
    }

    /** Decodes a Unicode string or name, such as {@code U&'d\0061t'} or {@code U&"d!0061t" UESCAPE '!'}. */
    private void unicode(int from, int end) {
        char mark = text.charAt(from - 1);
        char escape = '\\';
        int to = end - 1;
        int close = from;
        while (close < end && (text.charAt(close) != mark || (close + 1 < end && text.charAt(close + 1) == mark))) {
            close += text.charAt(close) == mark ? 2 : 1;
        }
        if (close < to) {
            escape = text.charAt(end - 2);
            to = close;
        }
        int plain = from;
        int i = from;
        while (i < to) {
            char c = text.charAt(i);
            int digits = c == escape ? escapeLength(i + 1, to) : 0;
            if (c == mark || digits < 0) {
                // A doubled quote or escape character represents itself.
                sink.plain(plain, i + 1);
                i += 2;
                plain = i;
            } else if (digits > 0) {
                sink.plain(plain, i);
                int hex = text.charAt(i + 1) == '+' ? i + 2 : i + 1;
                int point = Integer.parseInt(text.substring(hex, i + 1 + digits), 16);
                sink.resolved(Character.isValidCodePoint(point) ? Character.toString(point) : "\uFFFD", i);
                i += 1 + digits;
                plain = i;
            } else {
                i++;
            }
        }
        sink.plain(plain, Math.max(plain, to));
    }

    /**
     * Returns the number of characters after a Unicode escape character that give the code point: 4 for {@code 0061}
     * and 7 for {@code +000061}. Returns 0 if they are invalid, and -1 if the escape character is doubled.
     */
    private int escapeLength(int from, int to) {
        if (from < to && text.charAt(from) == text.charAt(from - 1)) {
            return -1;
        }
        boolean plus = from < to && text.charAt(from) == '+';
        int length = plus ? 7 : 4;
        if (from + length > to) {
            return 0;
        }
        for (int i = plus ? from + 1 : from; i < from + length; i++) {
            if (Character.digit(text.charAt(i), 16) < 0) {
                return 0;
            }
        }
        return length;
    }
}
