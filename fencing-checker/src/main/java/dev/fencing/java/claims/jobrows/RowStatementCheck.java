package dev.fencing.java.claims.jobrows;

import dev.fencing.finding.Bindings;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.Notation;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteContext;
import dev.fencing.java.claims.transactions.RowStatement;
import dev.fencing.java.claims.transactions.proofs.ClaimChecksInJava;
import dev.fencing.java.flow.models.orm.EntityQueries;
import dev.fencing.java.flow.models.orm.LockedQueries;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.jobs.summaries.PassedConstants;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.RowLock;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.result.ResultFilters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives the statements that locked rows and derived deletes stand for to the rules for SQL, and so to their table's
 * protocol.
 *
 * <pre>{@code
 * Job job = jobs.lock(id);               // UPDATE jobs SET status = 'DONE'
 * if (job.getEpoch() != epoch) return;   // WHERE id = :id AND epoch = :epoch
 * job.setStatus(DONE);
 * }</pre>
 *
 * <p>The lock keeps the row unchanged from the test to the commit, so other transactions cannot tell the code from the
 * statement. Each path gives one statement, and an error in any of them rejects the change.
 */
public record RowStatementCheck(ProgramIndex module, SqlRules sql, EntityQueries queries) {
    /** Checks the statements of one change of an entity, and returns the first error. */
    Optional<Finding> checkChange(
            Member member, Span at, List<RowStatement> statements, JobEntityFixes fixes, FileFindings findings) {
        List<Finding> errors = new ArrayList<>();
        for (RowStatement statement : statements) {
            CheckResult result = check(member, at, statement);
            for (Finding each : result.findings()) {
                if (each.rule() == Rule.RevivedJob || each.rule() == Rule.EpochReset) {
                    findings.add(findings.allowances(member), each.withoutEdits());
                } else {
                    errors.add(fixes.of(each, statement.hint()));
                }
            }
            if (errors.isEmpty()) {
                result.sites().forEach(findings::add);
            }
        }
        return errors.stream().findFirst();
    }

    /**
     * Checks that a method such as {@code deleteByStatus} deletes only jobs that no worker can get any more. Spring
     * Data selects the entities without a lock, and then deletes each by its key.
     */
    CheckResult checkPurge(Member method, Span at) {
        DeclaredSql declared = new DeclaredSql(module, Map.of());
        Optional<String> statement = LockedQueries.derivedDelete(module, method)
                .filter(any -> !method.hasBody()
                        && method.method().annotations().stream().allMatch(RowStatementCheck::keepsQuery));
        if (statement.isEmpty()) {
            return CheckResult.empty();
        }
        SqlText text = SqlText.builder().appendAt(statement.get(), at.start()).build();
        WriteContext passed =
                PassedConstants.of(module).contextOf(method, declared.bound(method, text, Operation.Language.ENTITIES));
        JavaPlace place = placeOf(false, true, passed.with(List.of(), new SelectedFirst(passed.values())));
        return queries.check(method.in().file().path(), module.sql().parse(text), place);
    }

    /** An unknown annotation may be composed of {@code @Query}. */
    private static boolean keepsQuery(Annotation annotation) {
        return annotation.is("Transactional") || annotation.is("Modifying") || annotation.is("Lock");
    }

    /** Reports the claim checks in Java that pass for a job which has been given up. */
    public void checkComparisons(Member member, ClaimChecksInJava checks, FileFindings findings) {
        checks.in(member)
                .forEach((statement, at) -> check(member, at, statement).findings().stream()
                        .filter(each -> each.evidence().order().isPresent())
                        .forEach(each -> findings.add(findings.allowances(member), each.withoutEdits())));
    }

    private CheckResult check(Member member, Span at, RowStatement statement) {
        String path = member.in().file().path();
        ParsedSql text = module.sql()
                .parse(SqlText.builder().appendAt(statement.sql(), at.start()).build());
        WriteContext context = new WriteContext(
                false,
                false,
                JobCode.of(module).hasClaim(member) ? Map.of() : new MemberRoles(module).nonJobTables(member),
                List.of(),
                new OfHeldRow(statement.lock()));
        JavaPlace place = placeOf(statement.role() != RowStatement.Role.OTHER, true, context);
        CheckResult result =
                statement.namesEntity() ? queries.check(path, text, place) : sql.java(path, text, place, Notation.SQL);
        return ResultFilters.map(result, RowStatementCheck::inJava);
    }

    /** Returns the place of a statement that stands for Java code, and so has neither a permission nor bindings. */
    static JavaPlace placeOf(boolean claims, boolean moduleHasClaims, WriteContext context) {
        return new JavaPlace(
                new JavaPlace.Permission.None(),
                claims,
                moduleHasClaims,
                true,
                Bindings.unknown(),
                Optional.empty(),
                context);
    }

    /** Added to a test that leaves the method, the AND of the usual fix would let more jobs pass. */
    private static Finding inJava(Finding finding) {
        return finding.fixKind() == FixKind.TEST_STATUS
                ? finding.advising("After the lock, also test the job's status, and go on only if it is a held one.")
                : finding;
    }

    private record SelectedFirst(WriteContext.Values values) implements WriteContext.Values {
        @Override
        public Optional<BoundValue> boundTo(String name, int ordinal) {
            return values.boundTo(name, ordinal);
        }

        @Override
        public boolean selectFirst() {
            return true;
        }
    }

    private record OfHeldRow(RowLock selectHeldRow) implements WriteContext.Values {
        @Override
        public Optional<BoundValue> boundTo(String name, int ordinal) {
            return Optional.empty();
        }
    }
}
