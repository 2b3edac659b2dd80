package dev.fencing.input.mybatis;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Notation;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sqlrules.check.UnreadPart;
import dev.fencing.sqlrules.result.ResultFilters;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A statement of a MyBatis mapper or an ORM mapping file.
 *
 * @param method the fully qualified name of the interface method that runs it: its namespace and id
 * @param variants the SQL texts that dynamic tags such as {@code <if>} can produce; at least one
 * @param runByHibernate whether Hibernate runs it in place of a generated statement, as with {@code <sql-update>}
 * @param unread set if a part of the statement could not be read
 * @param tags a digest of its dynamic tags, which becomes part of each finding's fingerprint
 * @param cached whether its mapper keeps the results of queries between transactions
 * @param selects whether it is declared as a query. Any other returns no rows, and -1 as their count.
 */
public record MapperStatement(
        String path,
        String method,
        List<SqlSource> variants,
        Notation notation,
        boolean runByHibernate,
        Optional<UnreadPart> unread,
        Optional<StatementDigest> tags,
        boolean cached,
        boolean selects) {

    public MapperStatement {
        variants = List.copyOf(variants);
    }

    /** Returns the name of its mapper's interface. */
    public String namespace() {
        return method.substring(0, Math.max(0, method.lastIndexOf('.')));
    }

    /** Returns the text of its first variant. */
    public SqlText text() {
        return variants.get(0).text();
    }

    /**
     * Returns the mappers and methods whose rows prove nothing: those with a cache, and those whose statement is partly
     * unread, has a rival or is not declared as a query.
     */
    public static Set<String> unreliable(List<MapperStatement> statements) {
        Set<String> seen = new HashSet<>();
        Set<String> found = new HashSet<>();
        for (MapperStatement each : statements) {
            if (!seen.add(each.method) || each.unread.isPresent() || !each.selects) {
                found.add(each.method);
            }
            if (each.cached) {
                found.add(each.namespace());
            }
        }
        return found;
    }

    /**
     * Adds this statement's dynamic tags, such as {@code <if>}, to each finding's statement digest, so that editing a
     * tag changes the finding's fingerprint.
     */
    public CheckResult withTags(CheckResult found) {
        return ResultFilters.map(
                found,
                finding -> finding.identity()
                        .statement()
                        .flatMap(sql -> tags.map(sql::and))
                        .map(finding::about)
                        .orElse(finding));
    }
}
