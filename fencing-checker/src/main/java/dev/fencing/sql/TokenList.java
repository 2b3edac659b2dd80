package dev.fencing.sql;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The immutable list inside {@link Tokens}: a slice of a token array, which may be lexed only on first access. For use
 * inside the SQL analysis only.
 *
 * <p>Parsers access tokens millions of times. The JVM can inline each access because there is only this one list class,
 * and a sublist refers directly to the array instead of wrapping its parent list.
 */
public final class TokenList extends AbstractList<Token> implements RandomAccess {

    /** A range of text that can be lexed later. It starts with a token and ends with one. */
    public interface Source {
        int start();

        int end();

        List<Token> lex();
    }

    /**
     * A range of a token array. The fields are final, so threads can share it without a lock: a data race on
     * {@link #slice} can only cause the text to be lexed twice.
     */
    private static final class Slice {
        final Token[] array;
        final int offset;
        final int size;
        final @Nullable Attachment attachment;

        Slice(Token[] array, int offset, int size, @Nullable Attachment attachment) {
            this.array = array;
            this.offset = offset;
            this.size = size;
            this.attachment = attachment;
        }
    }

    /** A value passed to {@link #attach}, and the array index at which the list that it was attached to starts. */
    private record Attachment(Object value, int offset) {}

    private final @Nullable Source source;
    private @Nullable Slice slice;

    private TokenList(@Nullable Source source, @Nullable Slice slice) {
        this.source = source;
        this.slice = slice;
    }

    /** Returns a list that lexes its source on first access. */
    public static TokenList lazy(Source source) {
        return new TokenList(source, null);
    }

    public static TokenList of(Tokens tokens) {
        return copyOf(tokens.list());
    }

    static TokenList copyOf(List<Token> tokens) {
        return tokens instanceof TokenList same ? same : new TokenList(null, sliceOf(tokens));
    }

    private static Slice sliceOf(List<Token> tokens) {
        return new Slice(tokens.toArray(new Token[tokens.size()]), 0, tokens.size(), null);
    }

    /** Returns the range of text that was passed to {@link #lazy}; empty if the list was created in another way. */
    public Optional<Source> source() {
        return Optional.ofNullable(source);
    }

    /** Returns the same tokens with a value that all their sublists share, such as the results of parsing them. */
    public TokenList attach(Object value) {
        Slice tokens = slice();
        return new TokenList(
                null, new Slice(tokens.array, tokens.offset, tokens.size, new Attachment(value, tokens.offset)));
    }

    public @Nullable Object attachment() {
        Attachment attachment = slice().attachment;
        return attachment == null ? null : attachment.value;
    }

    /** Returns the index of this list's first token in the list that {@link #attach} returned. */
    public int offset() {
        Slice tokens = slice();
        return tokens.offset - Objects.requireNonNull(tokens.attachment).offset;
    }

    int start() {
        if (source != null) {
            return source.start();
        }
        return isEmpty() ? 0 : get(0).start();
    }

    int end() {
        if (source != null) {
            return source.end();
        }
        return isEmpty() ? 0 : Math.max(get(0).start(), get(size() - 1).end());
    }

    private Slice slice() {
        Slice known = slice;
        return known != null ? known : lex();
    }

    private Slice lex() {
        Slice lexed = sliceOf(Objects.requireNonNull(source).lex());
        slice = lexed;
        return lexed;
    }

    @Override
    public Token get(int index) {
        Slice tokens = slice();
        return tokens.array[tokens.offset + Objects.checkIndex(index, tokens.size)];
    }

    /** Returns whether the token at {@code index} exists and is the given keyword or symbol. */
    public boolean is(int index, String keyword) {
        Slice tokens = slice();
        return index >= 0 && index < tokens.size && tokens.array[tokens.offset + index].is(keyword);
    }

    @Override
    public int size() {
        return slice().size;
    }

    @Override
    public TokenList subList(int from, int to) {
        Slice tokens = slice();
        Objects.checkFromToIndex(from, to, tokens.size);
        return new TokenList(null, new Slice(tokens.array, tokens.offset + from, to - from, tokens.attachment));
    }
}
