package dev.fencing.sql;

import java.util.Locale;

/**
 * One SQL token.
 *
 * @param kind the token type
 * @param start the start offset in the text, from 0
 * @param end the end offset, exclusive
 * @param value an unquoted identifier, an unescaped string, a bare parameter name ({@code epoch} for {@code :'epoch'},
 *     {@code 2} for {@code $2}, empty for {@code ?}), or otherwise the original text
 */
public record Token(TokenKind kind, int start, int end, String value) {

    /** Returns whether this is the given keyword or symbol. Unquoted words match ignoring case. */
    public boolean is(String keyword) {
        // Compare the lengths first, which rejects nearly all calls. The rest is in hasText, so that this method is
        // short enough for the JVM to inline.
        return value.length() == keyword.length() && hasText(keyword);
    }

    private boolean hasText(String keyword) {
        if (kind != TokenKind.WORD) {
            return kind == TokenKind.SYMBOL && value.equals(keyword);
        }
        return (value.isEmpty() || mayMatch(value.charAt(0), keyword.charAt(0))) && value.equalsIgnoreCase(keyword);
    }

    /**
     * A quick test of whether two characters may be equal ignoring case. An upper-case and a lower-case ASCII letter
     * differ only in bit 0x20; other characters are left to the full comparison.
     */
    private static boolean mayMatch(char one, char other) {
        return (one | 0x20) == (other | 0x20) || (one | other) > 127;
    }

    /** Returns whether the word is capitalised as in prose: {@code Delete}, not {@code DELETE} or {@code delete}. */
    public boolean isCapitalised() {
        return value.length() > 1 && Character.isUpperCase(value.charAt(0)) && Character.isLowerCase(value.charAt(1));
    }

    /** Returns whether this can be a name: an unquoted word (which may be a keyword) or a quoted name. */
    public boolean isName() {
        return kind == TokenKind.WORD || kind == TokenKind.QUOTED_NAME;
    }

    /** Returns the value in upper case, as keywords are listed. */
    public String upperCase() {
        return value.toUpperCase(Locale.ROOT);
    }

    /** Returns the value in lower case, as names are compared. */
    public String lowerCase() {
        return value.toLowerCase(Locale.ROOT);
    }
}
