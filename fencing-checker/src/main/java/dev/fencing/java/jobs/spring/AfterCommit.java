package dev.fencing.java.jobs.spring;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.libraries.CallbackUse;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.libraries.Propagation;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the code that Spring runs after a commit, while the finished transaction is still bound to the thread. A
 * boundary that joins it rolls nothing back, and restoring auto-commit then commits its writes.
 *
 * <pre>{@code
 * public void afterCommit() {
 *     billing.bill(job);   // writes, checks last and throws, but the write stays
 * }
 * }</pre>
 *
 * <p>The end of such a boundary counts as a commit on every path, so only a check before the write is accepted there.
 */
public final class AfterCommit {

    private final CallGraph graph;
    private final SpringModel spring;
    private final Map<Member, List<Span>> code = new HashMap<>();

    AfterCommit(CallGraph graph, SpringModel spring) {
        this.graph = graph;
        this.spring = spring;
        FrameworkCalls events = FrameworkCalls.of(graph);
        Worklist<Position> pending = Worklist.of(Stream.concat(
                        events.listeners().stream()
                                .filter(each -> !events.runsBeforeCommit(each) && joins(each))
                                .map(Position::of),
                        graph.inFilesWith("TransactionSynchronization").flatMap(this::synchronizations))
                .toList());
        for (Position each : pending) {
            code.computeIfAbsent(each.member(), key -> new ArrayList<>()).add(each.span());
            Links.of(graph).from(each.member()).stream()
                    .filter(link -> runsIn(each, link.call().span())
                            && graph.body(link.caller()).targets(link.call()).contains(link.callee()))
                    .filter(link -> joins(link.callee())
                            || spring.proxies().ofLink(link).mayBypass())
                    .map(link -> Position.of(link.callee()))
                    .forEach(pending::add);
        }
    }

    public boolean covers(Member member, Span at) {
        return code.getOrDefault(member, List.of()).stream().anyMatch(each -> runsIn(new Position(member, each), at));
    }

    /** Returns the callbacks of a member, and the tasks that its callers pass for those to run. */
    private Stream<Position> synchronizations(Member member) {
        BodySyntax syntax = graph.body(member).syntax();
        Stream<Method> ofAnonymous = syntax.nodes(Expression.New.class)
                .flatMap(each -> each.body().stream())
                .flatMap(type -> type.methods().stream());
        return Stream.concat(Stream.of(member.method()), ofAnonymous)
                .filter(each -> SpringTransactions.followsTransaction(each.name())
                        && each.parameters().stream()
                                .allMatch(status -> status.type().equals("int")))
                .map(each -> new Position(member, each.span()))
                .flatMap(callback -> Stream.concat(Stream.of(callback), tasksRunBy(callback, member, syntax)));
    }

    /** Returns the functions that callers pass to a member, and that its callback runs. */
    private Stream<Position> tasksRunBy(Position callback, Member member, BodySyntax syntax) {
        List<Parameter> parameters = member.method().parameters();
        return IntStream.range(0, parameters.size())
                .filter(i -> syntax.uses(parameters.get(i)).stream()
                        .anyMatch(use -> syntax.calledOn(use).isPresent() && runsIn(callback, use.span())))
                .boxed()
                .flatMap(i -> graph.arguments(member, i))
                .filter(task -> Trees.isFunction(task.at()))
                .map(task -> new Position(task.member(), task.at().span()));
    }

    /** A task that the code hands to an executor has a thread, and so a transaction, of its own. */
    private boolean runsIn(Position outer, Span at) {
        TypedBody body = graph.body(outer.member());
        return outer.span().contains(at)
                && body.syntax().calls().stream()
                        .filter(call -> outer.span().contains(call.span())
                                && call.arguments().stream()
                                        .anyMatch(each -> Lambdas.isClosure(each)
                                                && each.span().contains(at)))
                        .allMatch(call -> mayKeepTransaction(body, call));
    }

    /** Whether a call may run its callback in the transaction that is bound to the thread. */
    private boolean mayKeepTransaction(TypedBody body, Expression.Call call) {
        if (spring.wiring().isTemplateCall(body, call)) {
            return !spring.wiring()
                    .propagations(body.member(), body.receiver(call), true)
                    .equals(Set.of(Propagation.REQUIRES_NEW));
        }
        return !body.targets(call).isEmpty()
                || PlainCalls.isStream(body.owner(call))
                || CallbackUse.of(body.owner(call), call.name()).isInPlace();
    }

    private boolean joins(Member method) {
        ProxyAdvice advice = spring.advice(method);
        return !advice.isAsynchronous()
                && advice.transaction()
                        .filter(rules -> rules.propagation() == Propagation.REQUIRES_NEW
                                || rules.propagation() == Propagation.NOT_SUPPORTED)
                        .isEmpty();
    }
}
