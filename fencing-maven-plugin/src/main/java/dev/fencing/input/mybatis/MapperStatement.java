package dev.fencing.input.mybatis;

import dev.fencing.mapper.SqlMaps;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Notation;
import dev.fencing.rule.check.UnreadPart;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.StatementDigest;
import java.util.List;
import java.util.Optional;

/**
 * A statement of a mapper file.
 *
 * @param method the fully qualified name of the interface method that runs it: its namespace and id
 * @param variants the SQL that its dynamic tags can produce; at least one
 * @param ofProvider whether the persistence provider runs it instead of a generated statement
 * @param unread set if a part of the statement could not be read
 * @param tags identifies its dynamic tags, for fingerprints
 */
public record MapperStatement(
        String path,
        String method,
        List<SqlSource> variants,
        Notation notation,
        boolean ofProvider,
        Optional<UnreadPart> unread,
        Optional<StatementDigest> tags) {

    public MapperStatement {
        variants = List.copyOf(variants);
    }

    /** Returns the result with its messages and fixes in the file's own parameter syntax. */
    public CheckResult inItsWords(CheckResult found) {
        return notation == Notation.SQL_MAP
                ? new CheckResult(
                        found.findings().stream()
                                .map(MapperStatement::inWordsOfIbatis)
                                .toList(),
                        found.sites())
                : found;
    }

    /** Returns the result with the dynamic tags as part of each finding's statement. */
    public CheckResult withTags(CheckResult found) {
        return new CheckResult(
                found.findings().stream()
                        .map(finding -> finding.statement()
                                .flatMap(sql -> tags.map(sql::and))
                                .map(finding::about)
                                .orElse(finding))
                        .toList(),
                found.sites());
    }

    private static Finding inWordsOfIbatis(Finding finding) {
        return finding.remedy()
                .map(remedy -> finding.saying(SqlMaps.inItsWords(finding.message()), SqlMaps.inItsWords(remedy)))
                .orElse(finding);
    }
}
