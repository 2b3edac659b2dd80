package dev.fencing.sql;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A sequence of tokens, such as a statement or clause, with its text. Immutable; slices share one list. */
public final class Tokens {

    private final SqlText text;
    private final TokenList tokens;
    private final int start;
    private final int end;

    public Tokens(SqlText text, List<Token> tokens) {
        this.text = text;
        this.tokens = TokenList.copyOf(tokens);
        this.start = this.tokens.start();
        this.end = this.tokens.end();
    }

    private Tokens(SqlText text, TokenList tokens, int start, int end) {
        this.text = text;
        this.tokens = tokens;
        this.start = start;
        this.end = end;
    }

    public static Tokens none(SqlText text) {
        return new Tokens(text, List.of());
    }

    /**
     * Returns a range of text as a single {@link TokenKind#HOLE} token, without lexing it, so that a finding can point
     * to the range.
     */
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
        return tokens.is(index, keyword);
    }

    /** Returns whether the token at {@code index} exists and is one of the keywords or symbols. */
    public boolean isAny(int index, String... keywords) {
        if (index < 0 || index >= size()) {
            return false;
        }
        Token token = get(index);
        for (String keyword : keywords) {
            if (token.is(keyword)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether any token is one of the keywords or symbols. */
    public boolean hasAny(String... keywords) {
        return find(0, keywords) < size();
    }

    /**
     * Returns the index of the first of the keywords or symbols at or after {@code from}, also inside brackets, or
     * {@link #size()} if there is none.
     */
    public int find(int from, String... keywords) {
        for (int i = from, size = size(); i < size; i++) {
            if (isAny(i, keywords)) {
                return i;
            }
        }
        return size();
    }

    /** Returns whether any word or quoted name is {@code name}, ignoring case. */
    public boolean mentions(String name) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        return tokens.stream()
                .anyMatch(token -> token.isName() && token.lowerCase().equals(lowerCase));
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

    /** Returns the same tokens, lexing them now if that was deferred. */
    public Tokens lexed() {
        return new Tokens(text, tokens.subList(0, size()), start, end);
    }

    /** Returns the tokens from index {@code from} up to {@code to}, exclusive. */
    public Tokens part(int from, int to) {
        return new Tokens(text, tokens.subList(from, to));
    }

    /**
     * Returns a sequence of the tokens {@code others} that keeps this sequence's start and end offsets. The tokens must
     * belong to the same text, but need not be adjacent in it.
     */
    public Tokens standingFor(List<Token> others) {
        return new Tokens(text, TokenList.copyOf(others), start, end);
    }

    /**
     * Returns the token's name in lower case. A variable keeps its {@code @}, so {@code @epoch} differs from
     * {@code epoch}. A {@code ?} has no name, so it is named after its offset, as in "? at 42".
     */
    public String nameOf(Token token) {
        String name = token.lowerCase();
        if (token.kind() == TokenKind.PARAMETER && name.isEmpty()) {
            return "? at " + token.start();
        }
        boolean marked = token.kind() == TokenKind.PARAMETER && text.text().charAt(token.start()) == '@';
        return marked ? "@" + name : name;
    }

    /** Returns the {@linkplain #nameOf name} of each token. */
    public Stream<String> names() {
        return tokens.stream().map(this::nameOf);
    }

    /** Returns the bind parameters and variables, in order. */
    public Stream<Token> parameters() {
        return tokens.stream().filter(token -> token.kind() == TokenKind.PARAMETER);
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
        return text.text().substring(start(), end());
    }

    /** Returns the same for people to read, with placeholders in the place of the values of settings. */
    public String shown() {
        return text.shown(start(), end());
    }

    @Override
    public String toString() {
        return asWritten();
    }
}
