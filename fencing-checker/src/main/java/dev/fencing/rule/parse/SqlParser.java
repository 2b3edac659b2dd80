package dev.fencing.rule.parse;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.dialect.Dialects;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Parses the SQL strings of a Java module. Several analyses evaluate the same string, and all of them get the same
 * {@link ParsedSql}. Not thread-safe.
 */
public final class SqlParser {

    /**
     * The maximum total length of the cached strings. Files are checked one by one, so old entries are rarely needed
     * again.
     */
    private static final int CACHED_CHARACTERS = 500_000;

    private final Function<SqlText, Dialect> dialectOf;
    private final Map<Key, ParsedSql> cache = new LinkedHashMap<>(16, 0.75f, true);
    private long cachedCharacters;

    /** Creates a parser that calls {@code dialectOf} once for each string that it parses. */
    public SqlParser(Function<SqlText, Dialect> dialectOf) {
        this.dialectOf = dialectOf;
    }

    /** Returns a parser that detects the dialect of each string. */
    public static SqlParser detectingDialect() {
        return new SqlParser(Dialects::detect);
    }

    /**
     * Returns a parser for the value of a dialect option. {@code auto} detects the dialect of each string.
     *
     * @throws IllegalArgumentException if no dialect has this name
     */
    public static SqlParser forDialect(String name) {
        Dialect dialect = Dialects.named(name);
        return dialect.id().equals("auto") ? detectingDialect() : new SqlParser(text -> dialect);
    }

    public ParsedSql parse(SqlText text) {
        Key key = Key.of(text);
        ParsedSql parsed = cache.get(key);
        if (parsed == null) {
            parsed = ParsedSql.ofJavaString(text, dialectOf.apply(text));
            cache.put(key, parsed);
            cachedCharacters += text.length();
            evictLeastRecentlyUsed();
        }
        return parsed;
    }

    private void evictLeastRecentlyUsed() {
        Iterator<Key> oldest = cache.keySet().iterator();
        while (cachedCharacters > CACHED_CHARACTERS && cache.size() > 1) {
            cachedCharacters -= oldest.next().text().length();
            oldest.remove();
        }
    }

    /**
     * The cache key: a string with its source positions. Findings and edits point into the source file, so equal
     * strings at different positions cannot share a parse.
     *
     * @param runs where the string's characters are in the source file. There are three numbers for each range of
     *     characters: its offset in the string, its offset in the file, and a flag that is 1 if the range appears
     *     unchanged in the file, and 0 if not (as for a decoded escape)
     */
    private record Key(String text, List<Integer> runs) {

        static Key of(SqlText text) {
            List<Integer> runs = new ArrayList<>();
            int expected = -1;
            int previousStep = -1;
            for (int i = 0; i < text.length(); i++) {
                int source = text.sourceOffset(i);
                int step = text.isVerbatim(i, i + 1) ? 1 : 0;
                if (source != expected || step != previousStep) {
                    runs.addAll(List.of(i, source, step));
                }
                expected = source + step;
                previousStep = step;
            }
            return new Key(text.text(), runs);
        }
    }
}
