package dev.fencing.write;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.List;

/**
 * A value that is a part of another one: the column of a row that a function takes out of a document, a list or a table
 * that a routine is given. It is written as the call that would read it, {@code json_extract(:rows, 'epoch')}.
 */
public final class Parts {

    /** The name of a column that stands for each that a row may have. */
    public static final String EVERY = "*";

    private Parts() {}

    /** The part of that name. It stands where the whole does. */
    public static Tokens of(Tokens whole, String name) {
        List<Token> call = new ArrayList<>();
        call.add(new Token(TokenKind.WORD, whole.start(), whole.start(), "json_extract"));
        call.add(symbol("(", whole.start()));
        call.addAll(whole.list());
        call.add(symbol(",", whole.end()));
        call.add(new Token(TokenKind.STRING, whole.end(), whole.end(), name));
        call.add(symbol(")", whole.end()));
        return whole.standingFor(call);
    }

    /** The value in parentheses, as a part of a longer one. */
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
