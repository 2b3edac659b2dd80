package dev.fencing.java.jobs.paths;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Indirection;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.sql.syntax.StatementDigest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A write that does not fence itself, and is therefore judged by the paths that lead to it.
 *
 * @param rule the rule under which a bad path is reported
 * @param subject how a message about the write begins, such as "This UPDATE writes"
 * @param site its entry for the report, unless it has one already
 * @param ofStatement what the rules for SQL report if no job fences the statement
 * @param sql the hash of the strings that it may run, as baselines of version 2 have it
 * @param indirection the foreign keys and triggers through which it reaches the table
 * @param statements each statement that it may run, including those that it only names
 */
public record PathWrite(
        Expression at,
        Reach reach,
        Rule rule,
        String subject,
        Optional<WriteSite> site,
        Optional<Finding> ofStatement,
        Optional<StatementDigest> sql,
        Optional<Indirection> indirection,
        List<StatementDigest> statements) {

    /** Creates a write that has no SQL in the sources. */
    public PathWrite(Expression at, Reach reach, Rule rule, String subject, Optional<WriteSite> site) {
        this(
                at,
                reach,
                rule,
                subject,
                site,
                Optional.empty(),
                Optional.empty(),
                site.flatMap(WriteSite::indirection),
                List.of());
    }

    /** Creates a write that is not listed in the report here. */
    public PathWrite(Expression at, Reach reach) {
        this(
                at,
                reach,
                Rule.UnfencedWrite,
                at instanceof Expression.Call ? "This call writes" : "This method writes",
                Optional.empty());
    }

    /** Returns this write with another value of the same string. */
    public PathWrite or(PathWrite other) {
        Optional<StatementDigest> both = sql.map(own -> other.sql.map(own::and).orElse(own));
        return new PathWrite(
                at,
                reach,
                rule,
                subject,
                site,
                ofStatement,
                both,
                Indirection.ofAll(Stream.of(indirection, other.indirection)),
                Stream.concat(statements.stream(), other.statements.stream()).toList());
    }

    /** Returns this write with the statements that it runs by their name. */
    public PathWrite running(List<StatementDigest> named) {
        return new PathWrite(at, reach, rule, subject, site, ofStatement, sql, indirection, named);
    }

    /** Returns this write at the same call in another tree of its member. */
    PathWrite in(BodySyntax syntax) {
        Expression same = syntax.calls().stream()
                .filter(call -> call.span().equals(at.span()))
                .map(Expression.class::cast)
                .findFirst()
                .orElse(at);
        return new PathWrite(same, reach, rule, subject, site, ofStatement, sql, indirection, statements);
    }

    PathWrite with(Reach other) {
        return new PathWrite(at, other, rule, subject, site, ofStatement, sql, indirection, statements);
    }

    /** Returns a copy that needs no claim check. */
    public PathWrite asProved() {
        return with(reach.with(Reach.Check.PROVED));
    }

    PathWrite through(Optional<Indirection> other) {
        return new PathWrite(at, reach, rule, subject, site, ofStatement, sql, other, statements);
    }
}
