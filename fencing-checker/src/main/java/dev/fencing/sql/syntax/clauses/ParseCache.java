package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.TokenList;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Caches the parse results of one statement, so that all checks and all slices of its tokens share them. It holds the
 * dialect, the matched brackets, and the queries and conditions that were already parsed.
 */
final class ParseCache {

    final TokenList tokens;
    final Dialect dialect;
    final Brackets brackets;
    private final Map<Key, Object> nodes = new ConcurrentHashMap<>();

    ParseCache(TokenList tokens, Dialect dialect) {
        this.tokens = tokens;
        this.dialect = dialect;
        this.brackets = Brackets.match(tokens);
    }

    /**
     * Returns the result of parsing a slice of tokens. The result is cached by slice, result type and {@code variant},
     * which is a parser option that affects the result.
     */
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
