package dev.fencing.java.claims.results;

import dev.fencing.finding.Rule;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.flow.locks.Locks;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.results.IgnoredResultAnalysis;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.summaries.BodyCalls;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.jobs.summaries.StatementContext;
import dev.fencing.java.libraries.KotlinHint;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.reporting.earlier.EarlierClaimReports;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reports two results that are no acknowledgement's, and that need a test only because work follows: that of a method
 * which locks its job, and the count of a reaper that ends a claim which it has seen.
 *
 * <pre>{@code
 * jobs.release(job.id(), job.epoch());   // reported: the holder may have finished first
 * mail.sendTimeoutNotice(job);
 * }</pre>
 *
 * <p>Such a call does not throw if it misses the job, so only its result can stop the work. If nothing depends on the
 * call, a miss has changed nothing and needs no test. {@link LastAcknowledgements} looks for that work.
 */
public record DroppedAnswers(
        MethodState body,
        DeclaredSql declared,
        ClaimSteps steps,
        MethodSummaries summaries,
        LastAcknowledgements last) {

    public void check() {
        if (body.place().method().isEmpty()
                || body.code().isEmpty()
                || body.place().claims()) {
            return;
        }
        for (Expression call : body.callsInOrder()) {
            if (dropsResultOfLock(call)
                    && dropsCountOfHelper(call, new HashSet<>()).isEmpty()
                    && last.hasDependentWork(body, call)) {
                body.report(
                        Rule.FencedResultIgnored,
                        call.span(),
                        "The result of '" + Trees.methodOf(call)
                                + "' tells whether its claim check has found the job, but the worker goes on without testing it.",
                        "Test it, and skip the rest of this job if the check has failed.");
            } else if (dropsCountOfReaper(call) && last.hasWorkInIteration(body, call)) {
                body.problems()
                        .add(new Problem(
                                        Rule.FencedResultIgnored,
                                        call.span(),
                                        "The count of this update is not tested, so the work after it also runs if the holder or another reaper was faster.",
                                        "Do that work only if the count is 1.")
                                .replacing(EarlierClaimReports.ofReaperCall(body, call, declared, summaries)));
            }
        }
    }

    private boolean dropsCountOfReaper(Expression call) {
        if (reaps(call) && isIgnored(call)) {
            return true;
        }
        return dropsCountOfHelper(call, new HashSet<>()).orElse(false);
    }

    private boolean dropsResultOfLock(Expression call) {
        Callee callee = body.site(call)
                .filter(summaries::sharesClaim)
                .flatMap(CallSite::callee)
                .orElse(null);
        if (callee == null || !Callee.COUNTS.contains(callee.result())) {
            return false;
        }
        if (!callee.result().endsWith("Boolean") && isTestedForNull(call)) {
            // A method that returns the key of the locked row answers with null, and not with 0.
            return false;
        }
        if (body.module().methods().bodies(callee).stream().noneMatch(Locks.of(body.module())::reportsMissedCheck)) {
            // The result says nothing about a claim check.
            return false;
        }
        // This analyses the whole body, so it comes last.
        BodyCalls facts = new BodyCalls(body, summaries, use -> false, (site, at) -> false);
        return facts.summary(call).result().isEmpty() && isIgnored(call);
    }

    private boolean isTestedForNull(Expression call) {
        BodySyntax syntax = body.syntax();
        SourceFile file = body.place().in().file();
        return syntax.withUses(call)
                .anyMatch(use -> (file.isKotlin()
                                && KotlinHint.NOT_NULL.isAt(
                                        file.text(), use.span().end()))
                        || (syntax.container(use).orElse(null) instanceof Expression.Operation test
                                && test.operands().stream().anyMatch(each -> Trees.isLiteral(each, "null"))));
    }

    /**
     * Returns whether the count is lost on its way from a helper that ends the claim of a row which the call passes;
     * nothing if the call leads to no such helper.
     */
    private Optional<Boolean> dropsCountOfHelper(Expression call, Set<MethodState> visited) {
        List<Boolean> drops = new ArrayList<>();
        for (MethodState helper : helpersGivenRow(call)) {
            DroppedAnswers inside = new DroppedAnswers(helper, declared, steps, summaries, last);
            if (visited.add(helper)) {
                for (Expression inner : helper.callsInOrder()) {
                    (inside.reaps(inner)
                                    ? Optional.of(inside.isIgnored(inner))
                                    : inside.dropsCountOfHelper(inner, visited))
                            .ifPresent(drops::add);
                }
            }
        }
        return drops.isEmpty() ? Optional.empty() : Optional.of(drops.contains(true) || isIgnored(call));
    }

    private List<MethodState> helpersGivenRow(Expression call) {
        return ClaimSteps.callee(body, call)
                .filter(callee -> callee.parameters() > 0
                        && body.module().methods().bodies(callee).stream()
                                .anyMatch(Locks.of(body.module())::isPassedRow))
                .map(summaries::bodies)
                .orElse(List.of());
    }

    /** Whether a call runs a statement that ends a claim which its method, or each caller of that, has seen. */
    private boolean reaps(Expression call) {
        ClaimSteps.Search<Boolean> seen =
                (statements, text, context) -> List.of(statements.endsSeenClaim(text, context));
        ClaimSteps.Search<Boolean> passed =
                (statements, text, context) -> List.of(statements.endsPassedClaim(text, context));
        Stream<Boolean> own = body.executedBy(call).stream()
                .filter(each -> each.outcome() == Operation.Outcome.COUNT)
                .flatMap(each -> steps.in(each.use(), StatementContext.of(body, each.use()), seen));
        Stream<Boolean> ofCallee = ClaimSteps.callee(body, call).stream()
                .flatMap(callee -> declared.uses(callee).stream()
                        .flatMap(use -> steps.in(
                                use,
                                ClaimSteps.contextOf(body, callee, use),
                                callee.answers() || body.syntax().isUsed(call) ? passed : seen)));
        return Stream.concat(own, ofCallee).anyMatch(reaps -> reaps);
    }

    private boolean isIgnored(Expression call) {
        BodyCalls facts = new BodyCalls(body, summaries, use -> false, (site, at) -> true);
        facts.assumeCount(call);
        return IgnoredResultAnalysis.of(body.code().get(0), facts).defects().stream()
                .anyMatch(defect -> defect.kind() == IgnoredResultAnalysis.Kind.IGNORED
                        && defect.at().equals(call.span()));
    }
}
