package dev.fencing.sql.syntax.lex;

import dev.fencing.sql.SqlText;

/** Classifies characters as white space or parts of words. */
public final class Characters {

    private static final byte BLANK = 1;
    private static final byte START = 2;
    private static final byte PART = 4;
    private static final byte[] CLASSES = classes();

    private Characters() {}

    private static byte[] classes() {
        byte[] classes = new byte[128];
        for (int c = 0; c < 128; c++) {
            boolean letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
            boolean digit = c >= '0' && c <= '9';
            classes[c] = (byte)
                    ((c <= ' ' || c == 127 ? BLANK : 0) | (letter ? START | PART : 0) | (digit || c == '$' ? PART : 0));
        }
        return classes;
    }

    /** Returns whether a character is Unicode white space, a control character or the byte order mark. */
    public static boolean isBlank(char c) {
        return c < 128 ? (CLASSES[c] & BLANK) != 0 : isWideBlank(c);
    }

    /** Returns the position of the first line break from {@code from} on, or {@code limit}. */
    public static int endOfLine(String text, int from, int limit) {
        int at = from;
        while (at < limit && text.charAt(at) != '\n' && text.charAt(at) != '\r') {
            at++;
        }
        return at;
    }

    private static boolean isWideBlank(char c) {
        return c == '\u00A0' || c == '\uFEFF' || c == '\u0085' || Character.isWhitespace(c) || Character.isSpaceChar(c);
    }

    /**
     * Returns whether an unquoted word can start with the character: an ASCII letter, an underscore, or any non-ASCII
     * character except white space. Databases differ in which non-ASCII characters they allow.
     */
    static boolean isWordStart(char c) {
        return c < 128 ? (CLASSES[c] & START) != 0 : c != SqlText.HOLE && !isWideBlank(c);
    }

    static boolean isWordPart(char c) {
        return c < 128 ? (CLASSES[c] & PART) != 0 : c != SqlText.HOLE && !isWideBlank(c);
    }
}
