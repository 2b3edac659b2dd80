package dev.fencing.sql;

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
        return value.length() == keyword.length()
                && (kind == TokenKind.WORD
                        ? value.equalsIgnoreCase(keyword)
                        : kind == TokenKind.SYMBOL && value.equals(keyword));
    }

    /** Returns whether the word is capitalised as in prose: {@code Delete}, not {@code DELETE} or {@code delete}. */
    public boolean isCapitalised() {
        return value.length() > 1 && Character.isUpperCase(value.charAt(0)) && Character.isLowerCase(value.charAt(1));
    }

    /** Returns whether this can be a name: an unquoted word (which may be a keyword) or a quoted name. */
    public boolean isName() {
        return kind == TokenKind.WORD || kind == TokenKind.QUOTED_NAME;
    }
}
