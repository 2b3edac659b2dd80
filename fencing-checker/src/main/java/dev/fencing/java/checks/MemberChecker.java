package dev.fencing.code.checks;

import dev.fencing.code.checks.claims.CarriedEpochs;
import dev.fencing.code.checks.claims.ClaimMethodCheck;
import dev.fencing.code.checks.claims.FetchedClaimCheck;
import dev.fencing.code.checks.claims.KnownWork;
import dev.fencing.code.checks.claims.PresentedEpochs;
import dev.fencing.code.checks.claims.RequiredEpochCheck;
import dev.fencing.code.checks.claims.SharedClaimCheck;
import dev.fencing.code.checks.entities.EntityCheck;
import dev.fencing.code.checks.file.EvaluatedMember;
import dev.fencing.code.checks.results.ResultCheck;
import dev.fencing.code.checks.results.StaleInputCheck;
import dev.fencing.code.checks.results.TestedWriteCheck;
import dev.fencing.code.checks.results.UnlockedReadCheck;
import dev.fencing.code.checks.sql.ComputedNames;
import dev.fencing.code.checks.sql.EpochCheck;
import dev.fencing.code.commit.program.UntracedEpoch;
import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.queries.DeclaredSql;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.scope.SourceText;
import dev.fencing.code.state.CallSite;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.state.Problem;
import dev.fencing.code.summary.BodyCalls;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.Provenance;
import dev.fencing.rule.Rule;
import dev.fencing.rule.check.SqlChecker;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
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
    private final ClaimMethodCheck claimMethods;
    private final CarriedEpochs epochs;
    private final RequiredEpochCheck requiredEpochs;
    private final FetchedClaimCheck fetchedClaims;
    private final UnlockedReadCheck unlockedReads;
    private final TestedWriteCheck testedWrites;
    private final StaleInputCheck staleInputs;
    private final KnownWork knownWork;
    private final SqlUseChecker sqlUses;

    MemberChecker(ProgramContext program, FileContext context, SqlChecker checker) {
        ProgramIndex module = program.module();
        this.program = program;
        this.context = context;
        this.declarations = program.declarations();
        this.summaries = program.summaries();
        this.sqlUses = new SqlUseChecker(program, context, checker);
        DeclaredSql declared = new DeclaredSql(module, program.mapperSql());
        this.claimMethods = new ClaimMethodCheck(declared, declarations, program.queries(), summaries);
        PresentedEpochs presented = PresentedEpochs.of(declared, summaries.sql());
        this.epochs = CarriedEpochs.of(module, presented);
        this.requiredEpochs = new RequiredEpochCheck(
                program.proofs().model(), presented, program.orm().scopes());
        this.fetchedClaims = FetchedClaimCheck.of(declared, summaries, epochs);
        this.unlockedReads = new UnlockedReadCheck(program.orm(), program.queries(), summaries);
        this.testedWrites =
                new TestedWriteCheck(module, declarations, program.queries(), program.mapperSql(), summaries);
        this.knownWork = new KnownWork(program.proofs().model(), program.orm());
        this.staleInputs = new StaleInputCheck(module, declarations, summaries);
    }

    void check(EvaluatedMember member) {
        ComputedNames names = sqlUses.computedNames(member);
        member.bodies().forEach(body -> check(member.member(), body, names));
    }

    private void check(Member member, MethodState body, ComputedNames names) {
        new EntityCheck(program.module(), declarations).updates(body);
        Set<SqlUse> counted = sqlUses.check(body, names);
        claimMethods.check(body, context.findings());
        body.problems().addAll(unlockedReads.check(body));
        requiredEpochs.checkUnfollowed(body);
        List<MethodState.Passed> passed = epochs.passedIn(member, body);
        EpochCheck.check(
                body,
                Stream.concat(passed.stream(), requiredEpochs.unproved(body, passed).stream())
                        .filter(each -> !(each.source() instanceof Provenance.Other
                                && claimMethods.isIssuedInMemory(body.file(), each.at())))
                        .filter(each -> !UntracedEpoch.isAssumed(
                                each.source(),
                                body.file(),
                                each.at(),
                                program.proofs().model()))
                        .toList(),
                summaries,
                context.findings());
        staleInputs.check(body);
        if (!new SharedClaimCheck(body, summaries).check()) {
            fetchedClaims.check(member, body);
        }
        body.problems()
                .addAll(ResultCheck.check(
                        body,
                        new BodyCalls(body, summaries, counted::contains, this::isFencedByTransaction),
                        testedWrites,
                        claimMethods.lastAcknowledgements(),
                        knownWork));
        for (Problem problem : body.problems()) {
            boolean elsewhere = problem.query().filter(this::readsOtherTables).isPresent();
            boolean unconcerned = problem.rule() == Rule.UnparsableSql
                    && !program.mentionsTable(SourceText.compact(context.file(), problem.at()));
            boolean needsNoCount = problem.rule() == Rule.FencedResultIgnored
                    && body.code().isEmpty()
                    && (claimMethods.lastAcknowledgements().isAt(body, problem.at())
                            || knownWork.isAssumedAbsent(problem.rule(), context.file(), problem.at()));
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
