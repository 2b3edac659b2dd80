package dev.fencing.sql.syntax;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Token;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A slice of a statement's tokens. All slices share the statement's brackets and the results of parsing it. */
public final class TokenList extends AbstractList<Token> implements RandomAccess {

    private final Shared shared;
    private final int offset;
    private final int size;

    private TokenList(Shared shared, int offset, int size) {
        this.shared = shared;
        this.offset = offset;
        this.size = size;
    }

    /** Returns an immutable copy of the tokens, whose brackets are matched on first use. */
    public static TokenList of(List<Token> tokens, Dialect dialect) {
        return new TokenList(new Shared(tokens.toArray(new Token[0]), dialect), 0, tokens.size());
    }

    @Override
    public Token get(int index) {
        return shared.tokens[offset + Objects.checkIndex(index, size)];
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public TokenList subList(int from, int to) {
        Objects.checkFromToIndex(from, to, size);
        return new TokenList(shared, offset + from, to - from);
    }

    int offset() {
        return offset;
    }

    boolean isOfSameStatement(TokenList other) {
        return shared == other.shared;
    }

    Dialect dialect() {
        return shared.dialect;
    }

    Brackets brackets() {
        Brackets known = shared.brackets;
        if (known == null) {
            known = Brackets.match(shared.tokens);
            shared.brackets = known;
        }
        return known;
    }

    /** Returns the node that the parser makes of this slice. It runs once per slice, type and variant. */
    <T> T parseOnce(Class<T> type, boolean variant, Supplier<T> parser) {
        Key key = new Key(type, variant, offset, size);
        Object node = shared.nodes.get(key);
        if (node == null) {
            node = parser.get();
            shared.nodes.put(key, node);
        }
        return type.cast(node);
    }

    private record Key(Class<?> type, boolean variant, int offset, int size) {}

    private static final class Shared {
        final Token[] tokens;
        final Dialect dialect;
        final Map<Key, Object> nodes = new ConcurrentHashMap<>();
        volatile @Nullable Brackets brackets;

        Shared(Token[] tokens, Dialect dialect) {
            this.tokens = tokens;
            this.dialect = dialect;
        }
    }
}
