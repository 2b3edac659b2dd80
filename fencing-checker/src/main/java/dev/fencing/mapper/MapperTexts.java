package dev.fencing.mapper;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.StatementDigest;
import java.util.List;

/**
 * What a mapper's statement comes to.
 *
 * @param texts all the texts that it can come to, at least one
 * @param dynamic whether it has parts that may be left out or repeated, so that none of the texts is the statement
 * @param gaps why parts of the texts are unknown
 * @param tags identifies the dynamic tags, whose conditions do not appear in the texts
 */
public record MapperTexts(List<SqlText> texts, boolean dynamic, List<String> gaps, StatementDigest tags) {
    public MapperTexts {
        texts = List.copyOf(texts);
        gaps = List.copyOf(gaps);
    }
}
