package dev.fencing.input.format;

import dev.fencing.sql.SqlText;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Expands the entities that an XML file declares with {@code <!ENTITY …>} in its DOCTYPE. This class opens no files:
 * the caller supplies the text of any external entity.
 */
public final class XmlEntities {

    private static final int MAX_DEPTH = 16;
    private static final int MAX_CHARACTERS = 1_000_000;

    private static final String LITERAL = "(?s)<!--.*?(?:-->|\\z)|<!\\[CDATA\\[.*?(?:]]>|\\z)";
    private static final Pattern MARKUP = Pattern.compile(LITERAL
            + "|<!ENTITY\\s++([\\w.:-]++)\\s++(SYSTEM\\s++)?(\"[^\"]*+\"|'[^']*+')"
            + "|&(?!(?:lt|gt|amp|quot|apos);)([\\w.:-]++);");

    private static final int NAME = 1;
    private static final int EXTERNAL = 2;
    private static final int VALUE = 3;
    private static final int REFERENCE = 4;

    private final Function<String, Optional<String>> external;
    private final Map<String, Optional<String>> declared = new HashMap<>();
    private int budget = MAX_CHARACTERS;

    private XmlEntities(Function<String, Optional<String>> external) {
        this.external = external;
    }

    /**
     * Returns XML text with its internal entities expanded. References beyond the depth or size limit stay unexpanded.
     */
    public static SqlText expand(String file) {
        return expand(file, location -> Optional.empty());
    }

    /**
     * Returns XML text with its internal and external entities expanded.
     *
     * @param external returns the text at an external entity's location, or empty to leave the entity unexpanded
     */
    public static SqlText expand(String file, Function<String, Optional<String>> external) {
        return file.contains("<!ENTITY") ? new XmlEntities(external).expand(file, 0) : SqlText.of(file);
    }

    /**
     * Returns the XML entity references, such as <code>&amp;audit;</code>, that remain in a text after {@link #expand}.
     * At most one is returned for each position in the original file.
     */
    public static Collection<SqlText> unresolved(SqlText expanded) {
        if (expanded.text().indexOf('&') < 0) {
            return List.of();
        }
        Map<Integer, SqlText> references = new TreeMap<>();
        MARKUP.matcher(expanded.text())
                .results()
                .filter(match -> match.group(REFERENCE) != null)
                .forEach(match -> references.putIfAbsent(
                        expanded.sourceOffset(match.start()), expanded.slice(match.start(), match.end())));
        return references.values();
    }

    private SqlText expand(String text, int depth) {
        return SqlText.of(text).replace(MARKUP, match -> {
            if (match.group(NAME) != null) {
                String quoted = match.group(VALUE);
                String given = quoted.substring(1, quoted.length() - 1);
                declared.computeIfAbsent(
                        match.group(NAME),
                        name -> match.group(EXTERNAL) == null ? Optional.of(given) : external.apply(given));
            }
            Optional<String> value = declared.getOrDefault(match.group(REFERENCE), Optional.empty())
                    .filter(each -> depth < MAX_DEPTH && each.length() <= budget);
            value.ifPresent(each -> budget -= each.length());
            return value.map(each -> expand(each, depth + 1).text());
        });
    }
}
