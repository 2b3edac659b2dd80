package dev.fencing.sqlrules.parse;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.PlacedText;
import dev.fencing.sql.SqlText;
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

    /** Findings and edits point into the source file, so equal strings at different positions cannot share a parse. */
    private final Map<PlacedText, ParsedSql> cache = new LinkedHashMap<>(16, 0.75f, true);

    private long cachedCharacters;

    /** Creates a parser that calls {@code dialectOf} once for each string that it parses. */
    public SqlParser(Function<SqlText, Dialect> dialectOf) {
        this.dialectOf = dialectOf;
    }

    /** Returns a parser that detects the dialect of each string. */
    public static SqlParser detectingDialect() {
        return forDialect("auto");
    }

    /**
     * Returns a parser for the value of a dialect option. {@code auto} detects the dialect of each string.
     *
     * @throws IllegalArgumentException if no dialect has this name
     */
    public static SqlParser forDialect(String name) {
        return forDialect(name, List.of());
    }

    /** Returns a parser for a dialect option, in a program that has production drivers for these databases. */
    public static SqlParser forDialect(String name, List<String> drivers) {
        return new SqlParser(new DialectChooser(name, drivers)::of);
    }

    public ParsedSql parse(SqlText text) {
        PlacedText key = PlacedText.of(text);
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
        Iterator<PlacedText> oldest = cache.keySet().iterator();
        while (cachedCharacters > CACHED_CHARACTERS && cache.size() > 1) {
            cachedCharacters -= oldest.next().text().length();
            oldest.remove();
        }
    }
}
