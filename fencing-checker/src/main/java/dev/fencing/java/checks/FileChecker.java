package dev.fencing.java.checks;

import dev.fencing.java.budget.DiagnosticProperties;
import dev.fencing.java.checks.entities.ChangeCheck;
import dev.fencing.java.checks.entities.LostEditCheck;
import dev.fencing.java.checks.entities.OrmWrites;
import dev.fencing.java.checks.sql.ExecutedMessages;
import dev.fencing.java.claims.ClaimTableChecks;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.AllowanceAnnotation;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.paths.UnexplainedCalls;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.reporting.file.EvaluatedMember;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.reporting.file.FileWrites;
import dev.fencing.java.reporting.file.MethodWrites;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.classify.SqlShapes;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Evaluates the members of a file, and runs the checks that need no other file's writes. {@link CrossFileChecker} runs
 * the others.
 */
public record FileChecker(ProgramContext program, UnexplainedCalls unexplained, ClaimTableChecks claimTables) {

    /** The results for a file, to which {@link CrossFileChecker} adds its findings. */
    public record LocalResult(
            FileFindings findings, FileWrites writes, List<AllowanceAnnotation> allowances, boolean callsOtherModule) {

        boolean isEmpty() {
            return writes.isEmpty()
                    && findings.sites().isEmpty()
                    && findings.withAllowed().findAny().isEmpty();
        }
    }

    /** Whether a file must be checked even if none of its members has SQL. */
    boolean isNeeded(SourceFile file) {
        return claimTables.areNeededFor(file);
    }

    boolean mayHaveUnexplainedCall(SourceFile file) {
        return unexplained.mayBeIn(file);
    }

    LocalResult check(SourceFile file, Predicate<Span> members, SqlRules sql) {
        FileEvaluator evaluator = new FileEvaluator(program, file, members);
        List<EvaluatedMember> evaluated = evaluator.read();
        if (evaluated.stream().noneMatch(member -> member.budget().isExhausted())) {
            program.claims().evaluated(file, bodiesWithinBudget(evaluated));
        }
        ExecutedMessages.unmark(bodiesWithinBudget(evaluated));
        FileContext context = FileContext.of(program, file);
        FileFindings findings = context.findings();
        MemberChecker rules = new MemberChecker(program, context, sql, claimTables);
        evaluated.forEach(member -> member.budget().attempt(() -> rules.check(member)));

        // The rules may have used up the budget of further members.
        List<MethodState> bodies = bodiesWithinBudget(evaluated);
        checkWholeFile(context, bodies);
        MethodWrites writes =
                new MethodWrites(new DeclaredSql(program.module(), program.mapperSql()), program.summaries());
        new DeclarationCheck(program.module(), program.declarations(), program.summaries(), writes)
                .check(file, bodies, findings);
        new LostEditCheck(program.orm(), program.summaries(), findings).check(file, bodies);
        claimTables.checkFile(file, bodies, () -> statements(bodies), sql, findings);
        evaluated.forEach(new BudgetCheck(program.demand(), findings)::check);
        DiagnosticProperties.record(() -> evaluated.stream()
                .filter(EvaluatedMember::hasCode)
                .map(member -> DiagnosticProperties.line(member.name(), member.budget()))
                .collect(Collectors.joining()));
        findings.withAllowed().forEach(each -> program.protocols().addIfUnread(each.rule(), each.table(), file.path()));
        return new LocalResult(
                findings,
                context.writes(),
                evaluator.allowances(),
                SourceText.contains(file, "dev.fencing.") && callsOtherModule(bodies));
    }

    private static List<MethodState> bodiesWithinBudget(List<EvaluatedMember> members) {
        return members.stream()
                .filter(member -> !member.budget().isExhausted())
                .flatMap(member -> member.bodies().stream())
                .toList();
    }

    private void checkWholeFile(FileContext context, List<MethodState> bodies) {
        SourceFile file = context.file();
        FileFindings findings = context.findings();
        OrmWrites ormWrites = new OrmWrites(program.orm(), findings, context.writes());
        new ChangeCheck(program.orm(), findings, ormWrites).checkFile(file);
        unexplained.in(file, () -> statements(bodies)).forEach(ormWrites::possible);
        context.transactions().earlyCommits(bodies).forEach(findings::put);
        for (TypeDeclaration type : file.types()) {
            context.nonJobWriters()
                    .validate(new ProgramIndex.Known(file, type), program.declarations())
                    .forEach(findings::put);
        }
    }

    private static UnexplainedCalls.Statements statements(List<MethodState> bodies) {
        UnexplainedCalls.Statements found = new UnexplainedCalls.Statements();
        for (MethodState body : bodies) {
            Set<SqlUse> fetched = body.calls().keySet().stream()
                    .flatMap(call -> body.executedBy(call).stream())
                    .filter(each -> each.outcome() == Operation.Outcome.ROWS)
                    .map(MethodState.Execution::use)
                    .collect(Collectors.toSet());
            for (SqlUse use : body.uses()) {
                if (use.isRun()
                        || Expansion.strings(use.text())
                                .limit(SqlUseSelector.SAMPLE_THRESHOLD)
                                .anyMatch(SqlShapes::hasTarget)) {
                    found.all().add(use.at().end());
                    if (!fetched.contains(use)) {
                        found.waiting().add(use.at().end());
                    }
                }
            }
        }
        return found;
    }

    private boolean callsOtherModule(List<MethodState> bodies) {
        return bodies.stream()
                .flatMap(MethodSummaries::callees)
                .map(Callee::owner)
                .anyMatch(owner -> program.module().type(owner).isEmpty()
                        && program.orm().graph().isApplication(owner));
    }
}
