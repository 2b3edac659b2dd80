package dev.fencing.sql.syntax;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.TokenList;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The dialect, brackets and parsed nodes of a statement, which all slices of its tokens share. */
final class ParseCache {

    final Dialect dialect;
    final Brackets brackets;
    private final Map<Key, Object> nodes = new ConcurrentHashMap<>();

    ParseCache(TokenList tokens, Dialect dialect) {
        this.dialect = dialect;
        this.brackets = Brackets.match(tokens);
    }

    /** Returns the node that the parser makes of a slice. It runs once per slice, type and variant. */
    <T> T parseOnce(Class<T> type, boolean variant, int offset, int size, Supplier<T> parser) {
        Key key = new Key(type, variant, offset, size);
        Object node = nodes.get(key);
        if (node == null) {
            node = parser.get();
            nodes.put(key, node);
        }
        return type.cast(node);
    }

    private record Key(Class<?> type, boolean variant, int offset, int size) {}
}
