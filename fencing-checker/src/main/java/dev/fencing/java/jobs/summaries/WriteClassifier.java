package dev.fencing.java.jobs.summaries;

import dev.fencing.finding.WriteContext;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.models.mybatis.MapperScripts;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Operation.Language;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sqlrules.check.StatementRole;
import dev.fencing.sqlrules.check.UpdateCountRules;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.parse.SqlParser;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Classifies SQL by whether it writes a fenced table and whether its update count matters. */
public record WriteClassifier(SqlParser parser, UpdateCountRules outcomes, UpdateCountRules outcomesOfQueries) {

    /** Whether the update count may reveal a rejection. SQL and entity queries each have their own context. */
    public boolean matters(SqlUse use, Alternative text, WriteContext tables, WriteContext entities) {
        return isAny(use, text, (each, sql) -> each.matters(sql, each.equals(outcomes) ? tables : entities));
    }

    /** Whether executed SQL writes a fenced table. */
    public boolean areFenced(SqlUse use) {
        return use.isRun()
                && Expansion.of(use.text()).stream().anyMatch(each -> isAny(use, each, UpdateCountRules::areFenced));
    }

    /** Returns the check of a query that compares a claim's epoch, and locks its row or may be made to by JPA. */
    public Optional<StatementRole.Check> claimCheck(SqlUse use, ParsedSql text) {
        return use.language() == Language.ENTITIES
                ? outcomesOfQueries.claimCheck(text, true)
                : outcomes.claimCheck(text, false);
    }

    /** Whether a statement is a reaper's, which ends only a claim that each caller has seen expired. */
    public boolean endsPassedClaim(ParsedSql text, WriteContext context) {
        return Stream.of(outcomes, outcomesOfQueries).anyMatch(each -> each.endsPassedClaim(text, context));
    }

    /** Whether a statement, in SQL or in JPQL, changes a job's row only for the claim whose epoch it is given. */
    boolean acknowledges(ParsedSql sql) {
        return Stream.of(outcomes, outcomesOfQueries)
                .anyMatch(each -> each.claimCheck(sql, false).isPresent() && each.matters(sql, WriteContext.NONE));
    }

    /** Whether executed SQL may insert rows into a fenced table. */
    public boolean insertsFenced(SqlUse use) {
        return use.isRun()
                && Expansion.of(use.text()).stream()
                        .anyMatch(each -> isAny(use, each, UpdateCountRules::insertsFenced));
    }

    /** Whether a statement inserts into a fenced table, and its update count cannot reveal a rejection. */
    boolean isPlainInsert(ParsedSql sql) {
        return outcomes.insertsFenced(sql) && !outcomes.matters(sql, WriteContext.NONE);
    }

    private boolean isAny(SqlUse use, Alternative text, BiPredicate<UpdateCountRules, ParsedSql> wanted) {
        Budget.spend(10L * text.atUse().length());
        return MapperScripts.of(text, use.language()).orElse(List.of()).stream()
                .map(each -> parser.parse(each.atUse()))
                .anyMatch(each -> (use.language() != Language.ENTITIES && wanted.test(outcomes, each))
                        || (takesEntities(use) && wanted.test(outcomesOfQueries, each)));
    }

    private static boolean takesEntities(SqlUse use) {
        return use.language() == Language.ENTITIES || use.language() == Language.UNKNOWN;
    }

    /** Whether the update count of this SQL may reveal a rejection. */
    public boolean writes(MethodState body, SqlUse use) {
        return Expansion.of(use.text()).stream()
                .anyMatch(each -> (each.isUnknown() && use.isRun())
                        || matters(use, each, StatementContext.of(body, use, WriteContext.NONE), WriteContext.NONE));
    }
}
