package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import java.util.Optional;

/**
 * One fragment of a name that is assembled at run time. For example, {@code stock_%s} has the fragments {@code stock_}
 * and {@code %s}.
 *
 * @param hasPlaceholder whether the fragment contains a placeholder
 * @param text the literal text: the whole fragment, or the part after the placeholder
 * @param end the index after the fragment
 */
record NamePiece(boolean hasPlaceholder, String text, int end) {

    /** Parses the word, number or placeholder at token index {@code at}. Returns empty for any other token. */
    static Optional<NamePiece> at(TokenCursor code, int at) {
        if (ObjectName.isPlaceholder(code, at)) {
            return Optional.of(new NamePiece(true, dotted(code, at), at + 1));
        }
        if (code.is(at, "%")) {
            return format(code, at);
        }
        if (code.is(at, "<")) {
            return template(code, at);
        }
        return code.isKind(at, TokenKind.WORD) || code.isKind(at, TokenKind.NUMBER)
                ? Optional.of(new NamePiece(false, code.get(at).value(), at + 1))
                : Optional.empty();
    }

    /**
     * Parses {@code %s} or {@code %1$s} in a pattern for {@code String.format}. The lexer joins the {@code s} and any
     * letters after it into one token.
     */
    private static Optional<NamePiece> format(TokenCursor code, int at) {
        int conversion = at + 1;
        if (code.isKind(conversion, TokenKind.NUMBER) && code.touches(at, conversion)) {
            conversion++;
        }
        boolean numbered = conversion > at + 1;
        boolean follows = code.isKind(conversion, numbered ? TokenKind.PARAMETER : TokenKind.WORD)
                && code.touches(conversion - 1, conversion)
                && (!numbered || code.firstCharacter(conversion) == '$');
        if (!follows) {
            return Optional.empty();
        }
        String value = code.get(conversion).value();
        return value.startsWith("s") || value.startsWith("S")
                ? Optional.of(new NamePiece(true, value.substring(1), conversion + 1))
                : Optional.empty();
    }

    /** Parses a template placeholder, {@code <name>}. */
    private static Optional<NamePiece> template(TokenCursor code, int at) {
        boolean closes = code.isKind(at + 1, TokenKind.WORD)
                && code.is(at + 2, ">")
                && code.touches(at, at + 1)
                && code.touches(at + 1, at + 2);
        return closes ? Optional.of(new NamePiece(true, "", at + 3)) : Optional.empty();
    }

    /**
     * Returns the {@code table} of psql's {@code :schema.table}, which the lexer reads as one parameter. Returns an
     * empty string for any other placeholder.
     */
    private static String dotted(TokenCursor code, int at) {
        Token token = code.get(at);
        boolean colon = token.kind() == TokenKind.PARAMETER && code.firstCharacter(at) == ':';
        int dot = token.value().lastIndexOf('.');
        return colon && dot >= 0 && !token.value().startsWith("#")
                ? token.value().substring(dot + 1)
                : "";
    }
}
