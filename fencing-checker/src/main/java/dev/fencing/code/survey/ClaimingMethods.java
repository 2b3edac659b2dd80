package dev.fencing.code.survey;

import dev.fencing.budget.Worklist;
import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.advice.PathMessages;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.context.SeenUpdate;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Guesses which methods need {@code @ClaimStatement}. It belongs on the method that returns the claim. If the
 * statement's own method only says whether it has changed a row, that is the caller which reads the job or makes its
 * ticket.
 */
public record ClaimingMethods(CallGraph graph) {

    private static final Set<String> WITHOUT_CLAIM = Set.of("void", "boolean", "Boolean", "int", "Integer");

    /** Returns the names of the methods for a table's claims. {@code ofHolder} are the updates that follow a claim. */
    public List<String> of(List<SeenUpdate> claims, List<SeenUpdate> ofHolder) {
        // A method that also acknowledges the job does the work, and returns its result instead of the claim.
        Set<Member> workers =
                withCallers(ofHolder.stream().flatMap(this::declaring).toList(), any -> true);
        // A method whose statement returns the epoch should pass it on, even if it does not yet.
        return claims.stream()
                .flatMap(claim -> declaring(claim)
                        .flatMap(own -> claim.returnsRow() ? Stream.of(own) : returningClaim(own, workers).stream()))
                .map(PathMessages::name)
                .distinct()
                .toList();
    }

    private List<Member> returningClaim(Member own, Set<Member> workers) {
        List<Member> found = withCallers(List.of(own), ClaimingMethods::returnsNoClaim).stream()
                .filter(each -> !returnsNoClaim(each) && !workers.contains(each))
                .toList();
        // The statement's own method can go unmarked only if all its callers are marked.
        boolean isCovered = !found.isEmpty()
                && graph.callers(own).stream().map(CallGraph.Site::caller).allMatch(found::contains);
        return isCovered ? found : Stream.concat(found.stream(), Stream.of(own)).toList();
    }

    private static boolean returnsNoClaim(Member member) {
        return WITHOUT_CLAIM.contains(Names.simple(member.method().result()));
    }

    private Set<Member> withCallers(List<Member> first, Predicate<Member> isFollowed) {
        return Worklist.closure(
                first,
                callee -> isFollowed.test(callee)
                        ? graph.callers(callee).stream().map(CallGraph.Site::caller)
                        : Stream.empty());
    }

    private Stream<Member> declaring(SeenUpdate update) {
        if (update.method().isPresent()) {
            String name = update.method().get();
            return graph.members()
                    .filter(each -> name.endsWith(each.method().name())
                            && name.equals(Names.simple(each.className()) + "."
                                    + each.method().name()));
        }
        Span at = new Span(update.start(), update.start());
        return graph.module().files().stream()
                .filter(file -> file.path().equals(update.path()))
                .flatMap(file -> graph.members(file).stream())
                .filter(each -> each.field().isEmpty() && each.method().span().contains(at))
                .limit(1);
    }
}
