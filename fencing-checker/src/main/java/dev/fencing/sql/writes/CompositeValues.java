package dev.fencing.sql.writes;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds expressions that stand for a member of a composite value, such as a field of a JSON document, an element of an
 * array or a column of a table parameter. Whatever the kind of value, the member {@code epoch} of {@code :rows} is
 * represented as {@code json_extract(:rows, 'epoch')}, so that the proofs need to recognise only one form.
 */
public final class CompositeValues {

    /** The wildcard column name, which matches any column of a row. */
    public static final String EVERY = "*";

    private CompositeValues() {}

    /** Returns {@code json_extract(whole, 'name')}, with the source position of {@code whole}. */
    public static Tokens member(Tokens whole, String name) {
        List<Token> call = new ArrayList<>();
        call.add(new Token(TokenKind.WORD, whole.start(), whole.start(), "json_extract"));
        call.add(symbol("(", whole.start()));
        call.addAll(whole.list());
        call.add(symbol(",", whole.end()));
        call.add(new Token(TokenKind.STRING, whole.end(), whole.end(), name));
        call.add(symbol(")", whole.end()));
        return whole.standingFor(call);
    }

    /** Returns the value in parentheses, for use inside a larger expression. */
    public static List<Token> enclosed(Tokens value) {
        List<Token> enclosed = new ArrayList<>();
        enclosed.add(symbol("(", value.start()));
        enclosed.addAll(value.list());
        enclosed.add(symbol(")", value.end()));
        return enclosed;
    }

    private static Token symbol(String mark, int at) {
        return new Token(TokenKind.SYMBOL, at, at, mark);
    }
}
