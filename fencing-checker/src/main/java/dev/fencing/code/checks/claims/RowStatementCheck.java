package dev.fencing.code.checks.claims;

import dev.fencing.code.checks.file.FileFindings;
import dev.fencing.code.commit.Gap;
import dev.fencing.code.commit.JavaChecks;
import dev.fencing.code.commit.RowStatement;
import dev.fencing.code.execution.JobCode;
import dev.fencing.code.execution.Roles;
import dev.fencing.code.models.orm.EntityQueries;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.Bindings;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.rule.JavaPlace;
import dev.fencing.rule.Notation;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteContext;
import dev.fencing.rule.check.SqlChecker;
import dev.fencing.rule.parse.ParsedSql;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.SqlText;
import dev.fencing.table.RowLock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives the statements that locked rows stand for to the rules for SQL, and so to their table's protocol. */
public record RowStatementCheck(ProgramIndex module, SqlChecker sql, EntityQueries queries) {
    /**
     * Checks the statements of one change of an entity, and returns the first error, which the caller reports in its
     * own words.
     */
    Optional<Gap> checkChange(Member member, Span at, List<RowStatement> statements, FileFindings findings) {
        List<Gap> errors = new ArrayList<>();
        for (RowStatement statement : statements) {
            CheckResult result = check(member, at, statement);
            for (Finding each : result.findings()) {
                if (each.rule() == Rule.RevivedJob || each.rule() == Rule.EpochReset) {
                    findings.add(findings.allowances(member), each.withoutEdits());
                } else {
                    errors.add(statement.hint().orElseGet(() -> explained(statement, each)));
                }
            }
            result.sites().stream().filter(any -> errors.isEmpty()).forEach(findings::add);
        }
        return errors.stream().findFirst();
    }

    /** Reports the claim checks in Java that pass for a job which has been given up. */
    public void checkComparisons(Member member, JavaChecks checks, FileFindings findings) {
        checks.in(member)
                .forEach((statement, at) -> check(member, at, statement).findings().stream()
                        .filter(each -> each.order().isPresent())
                        .forEach(each -> findings.add(findings.allowances(member), each.withoutEdits())));
    }

    private static Gap explained(RowStatement statement, Finding error) {
        return new Gap(
                "with the lock at " + statement.lockedAt().describe() + " and the tests since then, it acts as \""
                        + statement.sql() + "\". " + error.message().replaceFirst("\\.$", ""),
                error.remedy().map(each -> each + " ").orElse("")
                        + "A condition may also be tested in Java, between the lock and the first change.",
                Optional.empty());
    }

    private CheckResult check(Member member, Span at, RowStatement statement) {
        String path = member.in().file().path();
        ParsedSql text = module.sql()
                .parse(SqlText.builder().appendAt(statement.sql(), at.start()).build());
        WriteContext context = new WriteContext(
                false,
                false,
                JobCode.of(module).hasClaim(member) ? Map.of() : new Roles(module).nonJobTables(member),
                List.of(),
                new OfHeldRow(statement.lock()));
        JavaPlace place = new JavaPlace(
                new JavaPlace.Permission.None(),
                statement.role() != RowStatement.Role.OTHER,
                true,
                true,
                Bindings.unknown(),
                Optional.empty(),
                context);
        return statement.namesEntity() ? queries.check(path, text, place) : sql.java(path, text, place, Notation.SQL);
    }

    private record OfHeldRow(RowLock selectHeldRow) implements WriteContext.Values {
        @Override
        public Optional<BoundValue> boundTo(String name, int ordinal) {
            return Optional.empty();
        }
    }
}
