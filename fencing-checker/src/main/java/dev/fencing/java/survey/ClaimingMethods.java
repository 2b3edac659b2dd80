package dev.fencing.java.survey;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.sqlrules.survey.InferredTable;
import dev.fencing.sqlrules.survey.SurveyedStatement;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Guesses which methods need {@code @ClaimStatement}. It belongs on the method that returns the claim. If the
 * statement's own method only says whether it has changed a row, that is the caller which reads the job or makes its
 * ticket.
 */
record ClaimingMethods(CallGraph graph, CallOrder order) {

    /** Returns the names of the methods for a table's claims. */
    List<String> of(InferredTable table) {
        // A method that also acknowledges the job does the work, and returns its result instead of the claim.
        Set<Member> workers = withCallers(
                table.statements(InferredTable.Role::isOfWorker).stream()
                        .flatMap(this::declaring)
                        .toList(),
                any -> true);
        // A method whose statement returns the epoch should pass it on, even if it does not yet. If no worker is known,
        // any caller may be one.
        return table.statements(InferredTable.Role.CLAIM::equals).stream()
                .flatMap(claim -> declaring(claim)
                        .flatMap(own -> workers.isEmpty() || returnsRows(claim)
                                ? Stream.of(own)
                                : returningClaim(own, workers).stream()))
                .map(Member::sourceName)
                .distinct()
                .toList();
    }

    /** Returns the claims of mappers and repositories that can return no more than a count. */
    List<String> counting(InferredTable table) {
        return table.statements(InferredTable.Role.CLAIM::equals).stream()
                .filter(claim -> !returnsRows(claim))
                .flatMap(this::declaring)
                .filter(each -> !each.hasBody() && EpochTypes.returnsAtMostCount(each))
                .map(Member::sourceName)
                .toList();
    }

    private List<Member> returningClaim(Member own, Set<Member> workers) {
        List<Member> found = withCallers(List.of(own), EpochTypes::returnsAtMostCount).stream()
                .filter(each -> !EpochTypes.returnsAtMostCount(each) && !workers.contains(each))
                .toList();
        // The statement's own method can go unmarked only if all its callers are marked.
        boolean isCovered = !found.isEmpty()
                && graph.callers(own).stream().map(CallGraph.Site::caller).allMatch(found::contains);
        return isCovered ? found : Stream.concat(found.stream(), Stream.of(own)).toList();
    }

    private Set<Member> withCallers(List<Member> first, Predicate<Member> isFollowed) {
        return Worklist.closure(
                first,
                callee -> isFollowed.test(callee)
                        ? graph.callers(callee).stream().map(CallGraph.Site::caller)
                        : Stream.empty());
    }

    private Stream<Member> declaring(SurveyedStatement statement) {
        return order.sites(statement).stream()
                .map(CallOrder.Site::member)
                .flatMap(each ->
                        returnsSql(each) ? graph.callers(each).stream().map(CallGraph.Site::caller) : Stream.of(each))
                .filter(each -> !each.isConstructor());
    }

    private boolean returnsSql(Member member) {
        return member.hasBody()
                && Names.simple(member.method().result()).equals("String")
                && graph.body(member).syntax().calls().stream()
                        .allMatch(call ->
                                Names.simple(graph.body(member).owner(call)).equals("String"));
    }

    private static boolean returnsRows(SurveyedStatement claim) {
        return claim.source().text().matches("(?is).*\\bRETURNING\\b.*");
    }
}
