package dev.fencing.sql.mybatis;

import dev.fencing.sql.Verbs;
import dev.fencing.sql.mybatis.MapperTree.Choice;
import dev.fencing.sql.mybatis.MapperTree.Plain;
import dev.fencing.sql.mybatis.MapperTree.Repeated;
import dev.fencing.sql.mybatis.MapperTree.Sequence;
import dev.fencing.sql.mybatis.MapperTree.Trimmed;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognises dynamic statements that never write: queries that contain no write keyword in any branch.
 *
 * <p>Search queries with many optional filters have the most variants of all statements. No finding depends on those
 * variants, so they need not be generated.
 */
final class PlainQuery {

    private static final Pattern QUERY = Pattern.compile("\\b(?:SELECT|FROM)\\b", Pattern.CASE_INSENSITIVE);

    private static final Pattern WRITES = Pattern.compile(
            "\\b(?:"
                    + Verbs.STANDARD_WRITES
                            .and("UPSERT", "INTO", "COPY", "LOAD", "CALL")
                            .alternatives() + "|EXEC(?:UTE)?|REPLACE(?!\\s{0,9}+\\())\\b",
            Pattern.CASE_INSENSITIVE);

    private PlainQuery() {}

    static boolean is(MapperTree text) {
        return reads(text) && !writes(text);
    }

    /**
     * Returns whether the SQL outside all dynamic tags contains SELECT or FROM. FROM is enough, because the start of a
     * query may be substituted, as in <code>${select} FROM inventory</code>.
     */
    private static boolean reads(MapperTree text) {
        return text instanceof Sequence sequence
                ? sequence.parts().stream().anyMatch(PlainQuery::reads)
                : text instanceof Plain plain
                        && QUERY.matcher(plain.text().text()).find();
    }

    static boolean writes(MapperTree text) {
        if (text instanceof Plain plain) {
            return !isComment(plain.text().text()) && writes(plain.text().text());
        }
        if (text instanceof Trimmed trimmed) {
            return writes(trimmed.prefix()) || writes(trimmed.suffix()) || writes(trimmed.body());
        }
        if (text instanceof Repeated repeated) {
            return writes(repeated.open())
                    || writes(repeated.separator())
                    || writes(repeated.close())
                    || writes(repeated.body());
        }
        List<MapperTree> parts = text instanceof Sequence sequence
                ? sequence.parts()
                : text instanceof Choice choice ? choice.alternatives() : List.of();
        return parts.stream().anyMatch(PlainQuery::writes);
    }

    /**
     * Returns whether the text is one SQL block comment, which is how {@link MapperTreeReader} represents an XML
     * comment.
     */
    private static boolean isComment(String text) {
        return text.startsWith("/* ")
                && text.indexOf("*/") == text.stripTrailing().length() - 2;
    }

    private static boolean writes(String text) {
        return WRITES.matcher(text).find();
    }
}
