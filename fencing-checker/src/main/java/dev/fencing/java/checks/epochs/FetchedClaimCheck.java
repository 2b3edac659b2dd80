package dev.fencing.java.checks.epochs;

import dev.fencing.finding.Rule;
import dev.fencing.java.flow.carriers.FenceQuestions;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.cfg.Taint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reports a write of an earlier value under a claim that is fetched from a bean's map or holder. That claim may be this
 * process's newer one. Renewing it, or beginning its work, is harmless.
 *
 * <pre>{@code
 * Report report = compute(id);     // meanwhile, this process claims the job again
 * Claim claim = running.get(id);   // reported
 * reports.save(claim, report);
 * }</pre>
 *
 * <p>The newer claim passes every check, although the value was computed under the older one. A value that is computed
 * after the fetch belongs to the fetched claim. This check looks for a known mistake by the order of the source, so its
 * silence is no proof.
 */
public final class FetchedClaimCheck {

    private final ProgramIndex module;
    private final DeclaredSql declared;
    private final MethodSummaries summaries;
    private final Optional<FetchedClaims> fetched;
    private final Predicate<Callee> writesData;

    private FetchedClaimCheck(DeclaredSql declared, MethodSummaries summaries, FenceQuestions fences) {
        this.module = declared.module();
        this.declared = declared;
        this.summaries = summaries;
        this.writesData = summaries.reaching(this::writesItself);
        this.fetched =
                EpochTypes.of(module).areInUse() ? Optional.of(new FetchedClaims(module, fences)) : Optional.empty();
    }

    public static FetchedClaimCheck of(DeclaredSql declared, MethodSummaries summaries, FenceQuestions fences) {
        return declared.module()
                .shared(FetchedClaimCheck.class, "", () -> new FetchedClaimCheck(declared, summaries, fences));
    }

    public void check(Member member, MethodState body) {
        if (body.code().isEmpty() || body.place().claims()) {
            return;
        }
        fetched.flatMap(all -> all.in(member).stream()
                        .filter(each -> coversEarlierValue(all, each, member, body))
                        .findFirst())
                .ifPresent(fetch -> body.report(
                        Rule.EpochNotFromClaim,
                        fetch.at(),
                        "The claim in '" + fetch.field()
                                + "' may be a later one of this process, but the write uses a value from before it was fetched. A stale worker would then write with the newest epoch.",
                        "Pass the claim as an argument, or fetch it once, before the work begins."));
    }

    private boolean coversEarlierValue(FetchedClaims all, FetchedClaims.Fetch fetch, Member member, MethodState body) {
        Taint taint = FetchedClaims.taint(member, fetch);
        List<Span> presented = all.presentedIn(member, taint::reaches).toList();
        if (!fetch.isPresented() && presented.isEmpty()) {
            return false;
        }
        // A callee that fetches the claim for its own write is judged by itself.
        if (fetch.isPresented()
                && body.syntax().calls().stream()
                        .anyMatch(each -> each.span().equals(fetch.at()) && writes(body, each))) {
            return false;
        }
        // Beside a claim of the method's own, the fetched one answers only for the writes that it is passed to.
        boolean isOnlyClaim =
                all.presentedIn(member, each -> !taint.reaches(each)).findAny().isEmpty();
        return body.syntax().calls().stream()
                .filter(call -> !fetch.at().contains(call.span()))
                .filter(call -> isOnlyClaim || presented.stream().anyMatch(call.span()::contains))
                .filter(call -> values(body, call).anyMatch(each -> isEarlier(body, each, fetch.at(), taint)))
                .anyMatch(call -> writes(body, call));
    }

    /** Returns the parts of what a call passes or binds. */
    private Stream<Expression> values(MethodState body, Expression.Call call) {
        BodySyntax syntax = body.syntax();
        List<Span> bound = body.executedBy(call).stream()
                .flatMap(each -> each.use().allBound(module.sql()))
                .map(SqlUse.Bound::at)
                .toList();
        return Stream.concat(
                        call.arguments().stream(),
                        syntax.expressions().stream().filter(each -> bound.contains(each.span())))
                .flatMap(syntax::ingredients);
    }

    /** The key, a constant and a connection say nothing about the job's data. */
    private static boolean isEarlier(MethodState body, Expression value, Span fetch, Taint taint) {
        BodySyntax syntax = body.syntax();
        if (fetch.contains(value.span())
                || taint.reaches(value.span())
                || Libraries.ALL.accessesDatabase(body.types().type(value).name())) {
            return false;
        }
        if (value instanceof Expression.Call call) {
            return call.span().end() <= fetch.start()
                    && (body.callees().hasSource(call) || !body.executedBy(call).isEmpty())
                    && !isKey(syntax, call, fetch);
        }
        return syntax.variable(value)
                .filter(variable -> variable.span().end() <= fetch.start())
                .filter(variable -> !syntax.sources().ends(value).stream()
                        .allMatch(end -> end instanceof Expression.Text || end instanceof Expression.Value))
                .filter(variable -> syntax.uses(variable.declaration()).stream()
                        .noneMatch(use -> isKey(syntax, use, fetch)
                                && syntax.consumer(use).isPresent()))
                .filter(variable -> !isKey(syntax, value, fetch))
                .isPresent();
    }

    private static boolean isKey(BodySyntax syntax, Expression value, Span fetch) {
        return syntax.calls().stream()
                .filter(call -> call.span().equals(fetch))
                .flatMap(syntax::ingredients)
                .anyMatch(each -> each.span().equals(value.span()));
    }

    private boolean writes(MethodState body, Expression.Call call) {
        return body.executedBy(call).stream().anyMatch(each -> summaries.sql().areFenced(each.use()))
                || body.site(call).filter(this::writesEntity).isPresent()
                || body.callees().of(call).filter(writesData).isPresent();
    }

    private boolean writesItself(Callee callee) {
        return callee.isFencedWrite()
                || declared.uses(callee).stream().anyMatch(summaries.sql()::areFenced)
                || summaries.body(callee).stream()
                        .anyMatch(body -> body.uses().stream().anyMatch(summaries.sql()::areFenced)
                                || body.calls().values().stream().anyMatch(this::writesEntity))
                || module.implementations().overrides(callee).stream()
                        .anyMatch(each -> writesData.test(module.methods().callee(each)));
    }

    private boolean writesEntity(CallSite site) {
        return site.is(Operation.WritesEntity.class)
                || site.is(Operation.WritesOwn.class)
                || site.callee()
                        .filter(callee -> callee.isVoid()
                                && Entities.of(module).of(callee.owner()).isPresent())
                        .isPresent();
    }
}
