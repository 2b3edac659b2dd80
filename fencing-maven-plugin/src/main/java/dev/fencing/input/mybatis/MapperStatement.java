package dev.fencing.input.mybatis;

import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Notation;
import dev.fencing.rule.check.UnreadPart;
import dev.fencing.rule.result.Results;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.StatementDigest;
import java.util.List;
import java.util.Optional;

/**
 * A statement of a MyBatis mapper or an ORM mapping file.
 *
 * @param method the fully qualified name of the interface method that runs it: its namespace and id
 * @param variants the SQL texts that dynamic tags such as {@code <if>} can produce; at least one
 * @param runByHibernate whether Hibernate runs it in place of a generated statement, as with {@code <sql-update>}
 * @param unread set if a part of the statement could not be read
 * @param tags a digest of its dynamic tags, which becomes part of each finding's fingerprint
 */
public record MapperStatement(
        String path,
        String method,
        List<SqlSource> variants,
        Notation notation,
        boolean runByHibernate,
        Optional<UnreadPart> unread,
        Optional<StatementDigest> tags) {

    public MapperStatement {
        variants = List.copyOf(variants);
    }

    /**
     * Adds this statement's dynamic tags, such as {@code <if>}, to each finding's statement digest, so that editing a
     * tag changes the finding's fingerprint.
     */
    public CheckResult withTags(CheckResult found) {
        return Results.map(
                found,
                finding -> finding.statement()
                        .flatMap(sql -> tags.map(sql::and))
                        .map(finding::about)
                        .orElse(finding));
    }
}
