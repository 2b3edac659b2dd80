package dev.fencing.mapper;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.StatementDigest;
import java.util.List;

/**
 * The SQL strings that one MyBatis statement can produce, depending on its arguments.
 *
 * @param texts the SQL strings that it can produce, at least one
 * @param dynamic whether it has parts that may be omitted or repeated, so that no single string represents it
 * @param gaps the reasons why parts of the strings are unknown
 * @param tags a hash of the dynamic tags, so that a baseline notices a changed {@code test}, which the strings do not
 *     show
 */
public record MapperTexts(List<SqlText> texts, boolean dynamic, List<String> gaps, StatementDigest tags) {
    public MapperTexts {
        texts = List.copyOf(texts);
        gaps = List.copyOf(gaps);
    }
}
