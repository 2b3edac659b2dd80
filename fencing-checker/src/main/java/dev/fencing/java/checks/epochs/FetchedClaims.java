package dev.fencing.java.checks.epochs;

import dev.fencing.java.flow.carriers.FenceQuestions;
import dev.fencing.java.flow.evaluation.EpochFields;
import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.flow.evaluation.SharedClaims;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.cfg.Taint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the expressions that take a claim from a bean's map or holder, in which a later claim can replace it. */
final class FetchedClaims {

    /**
     * One such expression, or a call of a method that has one.
     *
     * @param isPresented whether the callee presents the claim, instead of returning it
     */
    record Fetch(Span at, String field, boolean isPresented) {}

    private record Found(Member member, Fetch fetch) {}

    private final ProgramIndex module;
    private final FenceQuestions fences;
    private final Map<Member, Set<Fetch>> fetches = new HashMap<>();
    private final Deque<Found> pending = new ArrayDeque<>();

    FetchedClaims(ProgramIndex module, FenceQuestions fences) {
        this.module = module;
        this.fences = fences;
        SharedClaims shared = new SharedClaims(module);
        module.allTypes()
                .flatMap(Known::fields)
                .filter(field ->
                        shared.isRegistry(field) || shared.replacedIn(field).isPresent())
                .forEach(field -> new Usages(module)
                        .reads(field)
                        .forEach(use -> add(use, field.field().name(), false)));
        while (!pending.isEmpty()) {
            passToCallers(pending.remove());
        }
    }

    Set<Fetch> in(Member member) {
        return fetches.getOrDefault(member, Set.of());
    }

    /** Returns the expressions of a member that are computed from a fetched claim. */
    static Taint taint(Member member, Fetch fetch) {
        return new Taint(member.method().body().orElseThrow(), Set.of(), Set.of(fetch.at()));
    }

    /** Returns the expressions of a member whose epoch it presents. Each candidate costs an evaluation. */
    Stream<Span> presentedIn(Member member, Predicate<Span> isCandidate) {
        TypedBody body = CallGraph.of(module).body(member);
        return body.syntax().expressions().stream()
                .filter(each -> body.syntax().parent(each).isPresent() && isClaim(body, each))
                .map(Expression::span)
                .filter(isCandidate)
                .filter(each -> !fences.given(body, each).presented().isEmpty());
    }

    private boolean isClaim(TypedBody body, Expression value) {
        return EpochFields.of(module).leadsToClaim(body.type(value).content().name())
                || EpochTypes.of(module).isRow(body.type(value).content().name())
                || body.syntax().consumer(value).stream()
                        .anyMatch(call -> body.types().callees().of(call).stream()
                                .anyMatch(callee ->
                                        callee.epochs().contains(BodySyntax.position(call.arguments(), value))));
    }

    private void add(Mention use, String field, boolean isPresented) {
        BodySyntax syntax = BodyTypes.in(module, use.member()).syntax();
        // The key belongs to the fetch.
        boolean isWhole =
                (use.at() instanceof Expression.Call call && !call.arguments().isEmpty())
                        || syntax.consumer(use.at()).isPresent();
        Expression whole = isWhole ? use.at() : syntax.parent(use.at()).orElse(use.at());
        Fetch fetch = new Fetch(whole.span(), field, isPresented);
        if (use.member().hasBody()
                && fetches.computeIfAbsent(use.member(), any -> new LinkedHashSet<>())
                        .add(fetch)) {
            pending.add(new Found(use.member(), fetch));
        }
    }

    private void passToCallers(Found found) {
        Member member = found.member();
        TypedBody body = CallGraph.of(module).body(member);
        Taint taint = taint(member, found.fetch());
        boolean presents = found.fetch().isPresented()
                || presentedIn(member, taint::reaches).findAny().isPresent();
        boolean returns = !found.fetch().isPresented()
                && body.syntax().results(member.method()).stream()
                        .anyMatch(each -> taint.reaches(each.span())
                                && (new EpochObjects(module).carries(body.type(each))
                                        || EpochTypes.of(module)
                                                .holdsEpoch(body.type(each).name())));
        if (presents || returns) {
            CallGraph.of(module)
                    .callers(member)
                    .forEach(site -> add(
                            new Mention(site.caller(), site.call()),
                            found.fetch().field(),
                            !returns));
        }
    }
}
