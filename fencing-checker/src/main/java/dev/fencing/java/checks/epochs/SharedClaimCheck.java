package dev.fencing.java.checks.epochs;

import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.java.flow.evaluation.EpochFields;
import dev.fencing.java.flow.evaluation.SharedClaims;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.cfg.Taint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.SqlUse;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reports a write under a claim that is taken from a field in which the next claim replaces it.
 *
 * <pre>{@code
 * void poll() { current = jobs.claim(); }
 * void finish(Report report) { reports.save(current, report); }   // reported
 * }</pre>
 *
 * <p>If this process claims the job again, its stale thread reads the new claim from the field and passes the check. An
 * argument, or a final field of an object for each job, cannot change in that way. This check looks for a known
 * mistake, so its silence is no proof.
 */
public record SharedClaimCheck(MethodState body, MethodSummaries summaries) {

    /** Returns whether it has reported one. */
    public boolean check() {
        if (body.code().isEmpty() || body.calls().isEmpty()) {
            return false;
        }
        BodySyntax syntax = body.syntax();
        for (Expression read : Trees.find(body.code().get(0), Expression.class).toList()) {
            Optional<KnownField> field = syntax.change(read).isPresent() ? Optional.empty() : fieldOf(read);
            Optional<Member> replacer = field.flatMap(new SharedClaims(body.module())::replacedIn);
            if (replacer.isPresent() && isWrittenWith(read)) {
                body.report(
                        Rule.EpochNotFromClaim,
                        read.span(),
                        "The field '" + field.orElseThrow().field().name() + "' may hold a later claim, because "
                                + replacer.get().method().name()
                                + "() replaces it. A stale worker would then write with the newest epoch.",
                        "Pass the claim or its token as an argument, or keep it in a final field of an object for each job.");
                return true;
            }
        }
        return false;
    }

    /** Returns the field that an expression reads, directly or through a getter. */
    private Optional<KnownField> fieldOf(Expression read) {
        if (!(read instanceof Expression.Call call)) {
            return Trees.nameOf(read).isEmpty()
                    ? Optional.empty()
                    : body.types().field(read);
        }
        return body.site(call)
                .flatMap(CallSite::callee)
                .filter(callee -> callee.parameters() == 0
                        && EpochFields.of(body.module()).holdsClaim(callee.result()))
                .flatMap(callee -> body.module().methods().namedBodies(callee).stream()
                        .flatMap(getter -> returnedField(getter).stream())
                        .findFirst())
                .or(() -> body.types().fieldBehind(call));
    }

    private Optional<KnownField> returnedField(Member getter) {
        return Trees.onlyResult(getter.method())
                .flatMap(result -> body.module().field(getter.className(), Trees.nameOf(Trees.root(result))));
    }

    private boolean isWrittenWith(Expression read) {
        Taint taint = new Taint(body.code().get(0), Set.of(), Set.of(read.span()));
        boolean isBoundAsEpoch = body.uses().stream()
                .filter(summaries.sql()::areFenced)
                .flatMap(use -> use.allBound(body.module().sql()))
                .filter(bound -> bound.source() instanceof Provenance.Claim)
                .map(SqlUse.Bound::at)
                .anyMatch(taint::reaches);
        if (isBoundAsEpoch) {
            return true;
        }
        return body.calls().entrySet().stream()
                .anyMatch(each -> each.getKey() instanceof Expression.Call call
                        && writes(each.getValue())
                        && claimOperands(call).map(Expression::span).anyMatch(taint::reaches));
    }

    private boolean writes(CallSite site) {
        return site.is(Operation.Fences.class)
                || (site.is(Operation.ChecksClaim.class) && site.is(Operation.Passes.class))
                || (summaries.sharesClaim(site)
                        && site.callee().filter(summaries::hasEffect).isPresent());
    }

    /** Other operands may come from the field without harm, such as the job's payload. */
    private Stream<Expression> claimOperands(Expression.Call call) {
        return Stream.concat(call.receiver().stream(), call.arguments().stream())
                .filter(each -> body.types()
                        .of(each)
                        .filter(type -> !type.equals("long"))
                        .map(type -> EpochFields.of(body.module()).holdsClaim(type)
                                || type.startsWith("dev.fencing.runtime."))
                        .orElse(!(each instanceof Expression.Lambda)));
    }
}
