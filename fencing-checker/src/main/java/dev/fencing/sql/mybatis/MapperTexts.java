package dev.fencing.sql.mybatis;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.StatementDigest;
import java.util.List;

/**
 * The SQL strings that one MyBatis statement can produce, depending on its arguments.
 *
 * @param texts the SQL strings, at least one
 * @param dynamic whether the statement has parts that may be omitted or repeated, so that no single string represents
 *     it
 * @param gaps the reasons why parts of the strings are unknown, such as a missing {@code <sql>} fragment
 * @param tags a hash of the dynamic tags; it lets a baseline notice an edited {@code <if test="…">}, although the SQL
 *     strings stay the same
 */
public record MapperTexts(List<SqlText> texts, boolean dynamic, List<String> gaps, StatementDigest tags) {
    public MapperTexts {
        texts = List.copyOf(texts);
        gaps = List.copyOf(gaps);
    }
}
