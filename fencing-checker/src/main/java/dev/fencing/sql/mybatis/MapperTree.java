package dev.fencing.sql.mybatis;

import dev.fencing.sql.SqlText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The syntax tree of a mapper statement: static SQL, conditional and repeated parts, and parts that MyBatis trims.
 *
 * @see <a href="https://mybatis.org/mybatis-3/dynamic-sql.html">MyBatis: dynamic SQL</a>
 */
sealed interface MapperTree {

    /** Static SQL. */
    record Plain(SqlText text) implements MapperTree {}

    /** A concatenation of parts. */
    record Sequence(List<MapperTree> parts) implements MapperTree {
        public Sequence {
            parts = List.copyOf(parts);
        }
    }

    /**
     * One of several alternatives. An {@code <if>} is a choice between its body and nothing.
     *
     * @param number identifies the choice within its statement; choices with the same number take the same alternative
     */
    record Choice(int number, List<MapperTree> alternatives, int start) implements MapperTree {
        public Choice {
            alternatives = List.copyOf(alternatives);
        }
    }

    /**
     * A {@code <trim>}, {@code <where>} or {@code <set>}. MyBatis removes one of {@code prefixes} (such as {@code AND})
     * and one of {@code suffixes} from the ends of the body, and wraps it in {@code prefix} and {@code suffix}. A blank
     * body produces nothing.
     */
    record Trimmed(
            MapperTree body, String prefix, String suffix, List<String> prefixes, List<String> suffixes, int start)
            implements MapperTree {
        public Trimmed {
            prefixes = List.copyOf(prefixes);
            suffixes = List.copyOf(suffixes);
        }
    }

    /** The body of a {@code <foreach>}. It is expanded twice, so that the separator appears in the SQL. */
    record Repeated(MapperTree body, String open, String separator, String close, int start) implements MapperTree {}

    /**
     * Decides which alternative a {@link Choice} takes, by returning its index. If it returns {@link #UNKNOWN}, the
     * choice is treated as SQL whose text is unknown.
     */
    @FunctionalInterface
    interface Decision {

        int UNKNOWN = -1;

        int of(Choice choice);
    }

    /** Returns the SQL that MyBatis sends if each choice takes the alternative that {@code decision} selects. */
    default SqlText expand(Decision decision) {
        return expand(decision, true);
    }

    /**
     * Expands this part into SQL.
     *
     * @param spaced whether to put a space between adjacent parts; MyBatis does so everywhere except inside
     *     {@code <trim>}, {@code <where>} and {@code <set>}
     */
    private SqlText expand(Decision decision, boolean spaced) {
        if (this instanceof Plain plain) {
            return plain.text();
        }
        if (this instanceof Choice choice) {
            int selected = decision.of(choice);
            return selected == Decision.UNKNOWN
                    ? SqlText.builder().hole(choice.start()).build()
                    : choice.alternatives().get(selected).expand(decision, spaced);
        }
        SqlText.Builder text = SqlText.builder();
        if (this instanceof Sequence sequence) {

            boolean separated = true;
            for (MapperTree part : sequence.parts()) {
                SqlText next = part.expand(decision, spaced);
                if (next.length() > 0) {
                    if (spaced
                            && !separated
                            && !Character.isWhitespace(next.text().charAt(0))) {
                        text.appendAt(" ", next.sourceOffset(0));
                    }
                    text.append(next);
                    separated = Character.isWhitespace(next.text().charAt(next.length() - 1));
                }
            }
        } else if (this instanceof Repeated repeated) {
            SqlText body = repeated.body().expand(decision, spaced);
            text.appendWithHoles(repeated.open(), repeated.start())
                    .append(body)
                    .appendWithHoles(" " + repeated.separator() + " ", repeated.start())
                    .append(body)
                    .appendWithHoles(repeated.close(), repeated.start());
        } else if (this instanceof Trimmed trimmed) {
            text.append(trimmed(trimmed, trimmed.body().expand(decision, false)));
        }
        return text.build();
    }

    private static SqlText trimmed(Trimmed trim, SqlText body) {
        String text = body.text();
        int from = text.length() - text.stripLeading().length();
        int to = text.stripTrailing().length();
        if (from >= to) {
            return SqlText.of("");
        }
        String upper = text.toUpperCase(Locale.ROOT);
        Optional<String> leading = trim.prefixes().stream()
                .filter(p -> upper.startsWith(
                        p.toUpperCase(Locale.ROOT),
                        text.length() - text.stripLeading().length()))
                .findFirst();
        from += leading.map(String::length).orElse(0);
        String kept = upper.substring(0, to);
        Optional<String> trailing = trim.suffixes().stream()
                .filter(s -> kept.endsWith(s.toUpperCase(Locale.ROOT)))
                .findFirst();
        to -= trailing.map(String::length).orElse(0);
        return SqlText.builder()
                .appendWithHoles(trim.prefix() + " ", trim.start())
                .append(body.slice(Math.min(from, to), to))
                .appendWithHoles(" " + trim.suffix(), trim.start())
                .build();
    }

    /** Returns whether a statement has parts that may be omitted or repeated. */
    static boolean isDynamic(MapperTree text) {
        if (text instanceof Sequence sequence) {
            return sequence.parts().stream().anyMatch(MapperTree::isDynamic);
        }
        return text instanceof Choice
                || text instanceof Repeated
                || (text instanceof Trimmed trimmed && isDynamic(trimmed.body()));
    }

    /**
     * Returns the independent choices of a statement, in order. Choices that share a number have the same test, so only
     * the first of them is returned.
     */
    static List<Choice> choices(MapperTree text) {
        Map<Integer, Choice> found = new LinkedHashMap<>();
        collect(text, found);
        return List.copyOf(found.values());
    }

    private static void collect(MapperTree text, Map<Integer, Choice> found) {
        if (text instanceof Choice choice) {
            found.putIfAbsent(choice.number(), choice);
            choice.alternatives().forEach(part -> collect(part, found));
        } else if (text instanceof Sequence sequence) {
            sequence.parts().forEach(part -> collect(part, found));
        } else if (text instanceof Repeated repeated) {
            collect(repeated.body(), found);
        } else if (text instanceof Trimmed trimmed) {
            collect(trimmed.body(), found);
        }
    }
}
