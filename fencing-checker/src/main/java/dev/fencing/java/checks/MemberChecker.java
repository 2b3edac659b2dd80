package dev.fencing.java.checks;

import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.java.checks.entities.EntityCheck;
import dev.fencing.java.checks.epochs.CarriedEpochs;
import dev.fencing.java.checks.epochs.EpochArgumentCheck;
import dev.fencing.java.checks.epochs.FetchedClaimCheck;
import dev.fencing.java.checks.epochs.PresentedEpochs;
import dev.fencing.java.checks.epochs.RequiredEpochCheck;
import dev.fencing.java.checks.epochs.SharedClaimCheck;
import dev.fencing.java.checks.results.IgnoredResultCheck;
import dev.fencing.java.checks.results.StaleInputCheck;
import dev.fencing.java.checks.results.TestedWriteCheck;
import dev.fencing.java.checks.results.UnlockedReadCheck;
import dev.fencing.java.checks.sql.ComputedNames;
import dev.fencing.java.claims.ClaimMemberChecks;
import dev.fencing.java.claims.ClaimTableChecks;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.summaries.BodyCalls;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.reporting.file.EvaluatedMember;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sqlrules.check.SqlRules;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies the rules to an evaluated member: first those for its SQL, and then those for its claims, epochs and results.
 */
final class MemberChecker {

    private final ProgramContext program;
    private final FileContext context;
    private final Declarations declarations;
    private final MethodSummaries summaries;
    private final ClaimMemberChecks claims;
    private final CarriedEpochs epochs;
    private final RequiredEpochCheck requiredEpochs;
    private final FetchedClaimCheck fetchedClaims;
    private final UnlockedReadCheck unlockedReads;
    private final TestedWriteCheck testedWrites;
    private final StaleInputCheck staleInputs;
    private final SqlUseSelector sqlUses;

    MemberChecker(ProgramContext program, FileContext context, SqlRules checker, ClaimTableChecks claimTables) {
        ProgramIndex module = program.module();
        this.program = program;
        this.context = context;
        this.declarations = program.declarations();
        this.summaries = program.summaries();
        this.sqlUses = new SqlUseSelector(program, context, checker);
        DeclaredSql declared = new DeclaredSql(module, program.mapperSql());
        this.claims = claimTables.forMembers(declared);
        PresentedEpochs presented = PresentedEpochs.of(declared, summaries.sql());
        this.epochs = CarriedEpochs.of(module, presented);
        this.requiredEpochs = new RequiredEpochCheck(
                program.orm().graph(),
                program.claims(),
                presented,
                program.orm().scopes());
        this.fetchedClaims = FetchedClaimCheck.of(declared, summaries, epochs);
        this.unlockedReads = new UnlockedReadCheck(program.orm(), program.queries(), summaries);
        this.testedWrites =
                new TestedWriteCheck(module, declarations, program.queries(), program.mapperSql(), summaries);
        this.staleInputs = new StaleInputCheck(module, declarations, summaries);
    }

    void check(EvaluatedMember member) {
        ComputedNames names = sqlUses.computedNames(member);
        member.bodies().forEach(body -> check(member.member(), body, names));
    }

    private void check(Member member, MethodState body, ComputedNames names) {
        new EntityCheck(program.module(), declarations).updates(body);
        Set<SqlUse> counted = sqlUses.check(body, names);
        claims.check(body, context.findings());
        body.problems().addAll(unlockedReads.check(body));
        requiredEpochs.checkUnfollowed(body);
        List<MethodState.Passed> passed = epochs.passedIn(member, body);
        EpochArgumentCheck.check(
                body,
                Stream.concat(passed.stream(), requiredEpochs.unproved(body, passed).stream())
                        .filter(each -> !(each.source() instanceof Provenance.Other
                                && claims.isIssuedInMemory(body.file(), each.at())))
                        .filter(each -> !program.claims().isAssumedEpoch(each.source(), body.file(), each.at()))
                        .toList(),
                summaries,
                context.findings());
        staleInputs.check(body);
        if (!new SharedClaimCheck(body, summaries).check()) {
            fetchedClaims.check(member, body);
        }
        body.problems()
                .addAll(IgnoredResultCheck.check(
                        body,
                        new BodyCalls(body, summaries, counted::contains, this::isFencedByTransaction),
                        testedWrites,
                        claims.lastResults()));
        for (Problem problem : body.problems()) {
            boolean elsewhere = problem.query().filter(this::readsOtherTables).isPresent();
            boolean unconcerned = problem.rule() == Rule.UnparsableSql
                    && !program.mentionsTable(SourceText.compact(context.file(), problem.at()));
            boolean needsNoCount = problem.rule() == Rule.FencedResultIgnored
                    && body.code().isEmpty()
                    && (claims.lastResults().mayBeDropped(body, problem.at())
                            || claims.lastResults().isWorkAssumedAbsent(problem.rule(), context.file(), problem.at()));
            if (elsewhere || unconcerned || needsNoCount) {
                continue;
            }
            context.findings().add(body.place(), problem);
        }
    }

    /** A fenced transaction throws when the claim is lost, so only an epoch predicate makes a result significant. */
    private boolean isFencedByTransaction(CallSite call, Span at) {
        return call.callee()
                .filter(Callee::isFencedWrite)
                .filter(any ->
                        context.transactions().covers(at) || context.jobFence().reliesOnJob(at))
                .filter(callee -> {
                    List<String> named = callee.fencedTables().orElseThrow();
                    List<FencedTable> tables = named.isEmpty()
                            ? declarations.fenced()
                            : named.stream()
                                    .flatMap(name -> declarations.fenced(Names.table(name)).stream())
                                    .toList();
                    return tables.stream().noneMatch(FencedTable::hasEpochColumn)
                            || (!FencingRuntime.ANSWERS.contains(callee.result()) && !summaries.mayWrite(callee));
                })
                .isPresent();
    }

    /** Whether all of a query is known, and a declared table is not in it. */
    private boolean readsOtherTables(TextExpression query) {
        return Expansion.of(query).stream()
                .allMatch(each -> !each.atUse().hasHoles()
                        && !program.mentionsTable(each.atUse().text()));
    }
}
