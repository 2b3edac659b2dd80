package dev.fencing.run.check.sources;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Notation;
import dev.fencing.input.java.JavaSources;
import dev.fencing.java.checks.mappers.MappedCascadeCheck;
import dev.fencing.java.checks.mappers.MappedQueryCheck;
import dev.fencing.java.checks.mappers.MapperMethods;
import dev.fencing.java.checks.mappers.UnseenStatements;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.MappedClass;
import dev.fencing.sqlrules.allowance.SharedAllowances;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs the checks of mapper files and mapping files that need the Java sources. */
public record MappingFileChecks(JavaSources sources) {

    /**
     * Finds the mappers among the files whose statements are nowhere to be read.
     *
     * @param statements the methods whose statements were read, by their fully qualified names
     */
    public CheckResult checkMappers(Set<String> statements) {
        UnseenStatements unseen = new UnseenStatements(sources.index(), statements);
        return sources.files().stream().map(unseen::in).reduce(CheckResult.empty(), CheckResult::and);
    }

    /** Checks the JPQL and HQL writes in mapping files. */
    public CheckResult checkQueries(
            List<SqlSource> queries, Declarations declarations, SqlRules checker, LocalDate today) {
        MappedQueryCheck rules = new MappedQueryCheck(sources.index(), declarations, checker, today);
        return queries.stream().map(rules::check).reduce(CheckResult.empty(), CheckResult::and);
    }

    /** Checks the statements that a program looks up by name, which may be SQL or JPQL. */
    public CheckResult checkLookedUp(
            List<SqlSource> texts, Declarations declarations, SqlRules checker, LocalDate today) {
        MappedQueryCheck rules = new MappedQueryCheck(sources.index(), declarations, checker, today);
        return SharedAllowances.of(
                texts,
                texts.stream()
                        .map(text -> rules.checkEither(
                                text,
                                checker.mapper(text.path(), ParsedSql.ofString(text), Optional.empty(), Notation.SQL)))
                        .toList());
    }

    /** Checks the cascades that mapping files declare. */
    public CheckResult checkRelations(List<MappedClass> mapped, Declarations declarations, LocalDate today) {
        MappedCascadeCheck rules = new MappedCascadeCheck(sources.index(), declarations, today);
        return mapped.stream().map(rules::check).reduce(CheckResult.empty(), CheckResult::and);
    }

    /** Returns the queries that cannot be checked, because the class of the entity that they write is missing. */
    public List<SqlSource> ofUnknownEntities(List<SqlSource> queries, Declarations declarations, LocalDate today) {
        MappedQueryCheck rules =
                new MappedQueryCheck(sources.index(), declarations, new SqlRules(declarations, today), today);
        return queries.stream().filter(query -> !rules.isKnown(query)).toList();
    }

    /** Whether only fenced jobs call a mapper's method, on the pool of their lease. */
    public boolean runsOnlyInJobs(String method) {
        return MapperMethods.runsOnlyInJobs(sources.index(), method);
    }
}
