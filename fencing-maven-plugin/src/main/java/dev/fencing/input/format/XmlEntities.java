package dev.fencing.input.format;

import dev.fencing.sql.SqlText;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Expands the entities that an XML file declares in its own document type. External entities are never opened. */
public final class XmlEntities {

    private static final int MAX_DEPTH = 16;
    private static final int MAX_CHARACTERS = 1_000_000;

    private static final String LITERAL = "(?s)<!--.*?(?:-->|\\z)|<!\\[CDATA\\[.*?(?:]]>|\\z)";
    private static final Pattern MARKUP = Pattern.compile(LITERAL
            + "|<!ENTITY\\s++([\\w.:-]++)\\s++(\"[^\"]*+\"|'[^']*+')|&(?!(?:lt|gt|amp|quot|apos);)([\\w.:-]++);");

    private final Map<String, String> declared = new HashMap<>();
    private int budget = MAX_CHARACTERS;

    private XmlEntities() {}

    /** Returns the file with its entities expanded. References past a limit remain. */
    public static SqlText expand(String file) {
        return file.contains("<!ENTITY") ? new XmlEntities().expand(file, 0) : SqlText.of(file);
    }

    /** Returns the entity references that remain in a text, one per position. */
    public static Collection<SqlText> unresolved(SqlText expanded) {
        Map<Integer, SqlText> references = new TreeMap<>();
        MARKUP.matcher(expanded.text())
                .results()
                .filter(match -> match.group(3) != null)
                .forEach(match -> references.putIfAbsent(
                        expanded.sourceOffset(match.start()), expanded.slice(match.start(), match.end())));
        return references.values();
    }

    private SqlText expand(String text, int depth) {
        return SqlText.of(text).replace(MARKUP, match -> {
            if (match.group(1) != null) {
                declared.putIfAbsent(
                        match.group(1),
                        match.group(2).substring(1, match.group(2).length() - 1));
            }
            String value = declared.get(match.group(3));
            if (value == null || depth >= MAX_DEPTH || value.length() > budget) {
                return Optional.empty();
            }
            budget -= value.length();
            return Optional.of(expand(value, depth + 1).text());
        });
    }
}
