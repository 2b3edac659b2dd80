package dev.fencing.mapper;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.StatementDigest;
import java.util.List;

/**
 * The expansion of a mapper statement.
 *
 * @param texts the SQL strings that it can produce, at least one
 * @param dynamic whether it has parts that may be omitted or repeated, so that no single string represents it
 * @param gaps the reasons why parts of the strings are unknown
 * @param tags identifies the dynamic tags, whose conditions do not appear in the strings
 */
public record MapperTexts(List<SqlText> texts, boolean dynamic, List<String> gaps, StatementDigest tags) {
    public MapperTexts {
        texts = List.copyOf(texts);
        gaps = List.copyOf(gaps);
    }
}
