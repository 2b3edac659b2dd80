package dev.fencing.sql;

import dev.fencing.sql.lex.Lexer;
import java.util.List;
import java.util.Locale;

/** A sequence of tokens, such as a statement or clause, with its text. Immutable; slices share one list. */
public final class Tokens {

    private final SqlText text;
    private final List<Token> tokens;
    private final int start;
    private final int end;

    public Tokens(SqlText text, List<Token> tokens) {
        this(
                text,
                tokens,
                tokens.isEmpty() ? 0 : tokens.get(0).start(),
                tokens.isEmpty()
                        ? 0
                        : Math.max(
                                tokens.get(0).start(),
                                tokens.get(tokens.size() - 1).end()));
    }

    /** Tokens whose ends are known before they are read. */
    public Tokens(SqlText text, List<Token> tokens, int start, int end) {
        this.text = text;
        this.tokens = tokens;
        this.start = start;
        this.end = end;
    }

    public static Tokens none(SqlText text) {
        return new Tokens(text, List.of());
    }

    /** Returns a range that is not tokenised as one hole, so that a finding can refer to it. */
    public static Tokens opaque(SqlText text, int from, int to) {
        return new Tokens(text, List.of(new Token(TokenKind.HOLE, from, to, "")));
    }

    public SqlText text() {
        return text;
    }

    public int size() {
        return tokens.size();
    }

    public boolean isEmpty() {
        return tokens.isEmpty();
    }

    public Token get(int index) {
        return tokens.get(index);
    }

    /** Returns whether the token at {@code index} exists and is the given keyword or symbol. */
    public boolean is(int index, String keyword) {
        return index >= 0 && index < tokens.size() && tokens.get(index).is(keyword);
    }

    /** Returns whether any token has the given kind. */
    public boolean has(TokenKind kind) {
        for (int i = 0, size = size(); i < size; i++) {
            if (get(i).kind() == kind) {
                return true;
            }
        }
        return false;
    }

    /** Returns the same tokens with lazy lexing completed, for faster access. */
    public Tokens lexed() {
        return new Tokens(text, Lexer.unwrap(tokens), start, end);
    }

    /** Returns the tokens from index {@code from} up to {@code to}, exclusive. */
    public Tokens part(int from, int to) {
        return new Tokens(text, tokens.subList(from, to));
    }

    /**
     * Returns a sequence with this one's start and end but other tokens of the same text, which need not be contiguous.
     */
    public Tokens standingFor(List<Token> others) {
        return new Tokens(text, List.copyOf(others), start, end);
    }

    /**
     * Returns the token's name in lower case. A variable keeps its prefix, so {@code @epoch} differs from
     * {@code epoch}. An anonymous placeholder is named by its position.
     */
    public String nameOf(Token token) {
        String name = token.value().toLowerCase(Locale.ROOT);
        if (token.kind() == TokenKind.PARAMETER && name.isEmpty()) {
            return "? at " + token.start();
        }
        boolean marked = token.kind() == TokenKind.PARAMETER && text.chars().charAt(token.start()) == '@';
        return marked ? "@" + name : name;
    }

    public List<Token> list() {
        return tokens;
    }

    /** Returns the start offset of the first token; 0 if there is none. */
    public int start() {
        return start;
    }

    /** Returns the end offset of the last token; 0 if there is none. */
    public int end() {
        return end;
    }

    /** Returns the text from the first token to the last, including comments and white space. */
    public String asWritten() {
        return text.chars().substring(start(), end());
    }

    @Override
    public String toString() {
        return asWritten();
    }
}
