package dev.fencing.java.jobs.execution;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.types.FreshValues;
import dev.fencing.java.program.types.MethodsLeadingToClaims;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.BranchPositions;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a ticket that two calls claim with, although the work of one may still be running on another thread.
 *
 * <pre>{@code
 * executor.execute(() -> poll(ticket));
 * executor.execute(() -> poll(ticket));   // may take over the first task's job, with the same ticket
 * }</pre>
 */
public record SharedTickets(CallGraph graph) {

    /** Returns a proof of fresh values that refuses such tickets. */
    public static FreshValues freshValues(CallGraph graph) {
        return new FreshValues(graph.module(), new SharedTickets(graph)::isShared);
    }

    private boolean isShared(Mention use) {
        TypedBody body = graph.body(use.member());
        BodySyntax syntax = body.syntax();
        Set<Span> ticket = origins(syntax, use.at());
        List<Expression.Call> claims = syntax.calls().stream()
                .filter(call -> mayClaim(body, call)
                        && call.arguments().stream()
                                .anyMatch(each -> !Collections.disjoint(ticket, origins(syntax, Trees.root(each)))))
                .toList();
        for (Expression.Call first : claims) {
            for (Expression.Call second : claims) {
                Budget.spend(10);
                if (first.span().end() <= second.span().start()
                        && mayFollow(syntax, first, second)
                        && mayStillRun(body, first, second)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A variable that is assigned again may have a new ticket for each call. */
    private static Set<Span> origins(BodySyntax syntax, Expression value) {
        if (syntax.isReassigned(value)) {
            return Set.of();
        }
        return syntax.sources().ends(value).stream()
                .map(end -> syntax.variable(end).map(LocalVariable::span).orElse(end.span()))
                .collect(Collectors.toSet());
    }

    private boolean mayClaim(TypedBody body, Expression.Call call) {
        return MethodsLeadingToClaims.of(graph.module()).has(call.name())
                && below(body, call)
                        .anyMatch(each -> graph.module().methods().callee(each).claims());
    }

    private static boolean mayFollow(BodySyntax syntax, Expression first, Expression second) {
        if (BranchPositions.areAlternatives(syntax, first.span(), second.span())) {
            return false;
        }
        // if (isAsynchronous) { submit(ticket); return; }
        return syntax.nodes(Statement.Block.class)
                .filter(block ->
                        block.span().contains(first.span()) && !block.span().contains(second.span()))
                .filter(block -> !(syntax.function(block).orElse(null) instanceof Expression.Lambda))
                .flatMap(block -> block.statements().stream())
                .noneMatch(Statement.Return.class::isInstance);
    }

    private boolean mayStillRun(TypedBody body, Expression.Call first, Expression.Call second) {
        BodySyntax syntax = body.syntax();
        boolean isInOtherTask = syntax.enclosingClosure(first)
                        .filter(task -> !task.span().contains(second.span()))
                        .isPresent()
                && Placements.of(graph).of(body.member(), first).contains(Placements.Placement.ELSEWHERE);
        return isInOtherTask || below(body, first).anyMatch(this::startsTask);
    }

    private boolean startsTask(Member method) {
        if (!MethodsLeadingToClaims.of(graph.module()).has(method.method().name())) {
            return false;
        }
        Placements placements = Placements.of(graph);
        TypedBody body = graph.body(method);
        return placements.of(method).stream().anyMatch(place -> placements.leavesThread(method, place))
                || body.syntax().calls().stream().anyMatch(call -> new HandOffs(graph).changesThread(body, call));
    }

    private Stream<Member> below(TypedBody body, Expression.Call call) {
        return Worklist.closure(
                body.targets(call),
                each -> Links.of(graph).from(each).stream()
                        .map(Links.Link::callee)
                        .filter(callee -> MethodsLeadingToClaims.of(graph.module())
                                .has(callee.method().name())))
                .stream();
    }
}
