package dev.fencing.java.program.calls;

import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells the methods that only compute from those that depend on state, or change it. */
public record StatefulMethods(CallGraph graph) {

    private record Stateful(Fixpoint<Member, Boolean> methods) {}

    /** Whether two calls with the same operands may give different values. */
    public boolean mayVary(TypedBody body, Expression.Call call) {
        return body.targets(call).isEmpty()
                ? Callbacks.givesNextValue(call.name())
                : body.targetsWithBody(call).stream().anyMatch(this::reachesState);
    }

    private boolean reachesState(Member method) {
        return holds(
                "state",
                method,
                each -> usesState(graph.body(each)) || callees(each).anyMatch(this::reachesState));
    }

    public Stream<Member> callees(Member method) {
        TypedBody body = graph.body(method);
        return body.syntax().calls().stream().flatMap(each -> body.targetsWithBody(each).stream());
    }

    /** Whether a method, or one that it calls, may change its receiver, an argument, or an object in those. */
    public boolean changesObject(Member method) {
        return holds("changes", method, each -> changesOperand(graph.body(each)));
    }

    private boolean holds(String question, Member method, Predicate<Member> equation) {
        Stateful answers = graph.module()
                .shared(
                        Stateful.class,
                        question,
                        () -> new Stateful(new Fixpoint<>(each -> Set.of(equation.test(each)))));
        return answers.methods().get(method).contains(true);
    }

    private boolean changesOperand(TypedBody body) {
        return body.syntax().expressions().stream()
                .flatMap(each -> changedBy(body, each))
                .anyMatch(object ->
                        !SharedObjects.of(graph).operandsBehind(body, object).isEmpty());
    }

    private Stream<Expression> changedBy(TypedBody body, Expression code) {
        if (!(code instanceof Expression.Call call)) {
            return Trees.changedBy(code)
                    .filter(target -> body.syntax().variable(target).isEmpty())
                    .map(target ->
                            target instanceof Expression.Element element ? element.array() : body.receiver(target))
                    .stream();
        } else if (body.targetsWithBody(call).isEmpty()) {
            return Containers.mutates(call.name()) || PlainCalls.stores(call.name()) || PlainCalls.addsUp(call.name())
                    ? Stream.of(body.receiver(call))
                    : Stream.empty();
        }
        return body.targetsWithBody(call).stream().anyMatch(this::changesObject)
                ? Stream.concat(Stream.of(body.receiver(call)), call.arguments().stream())
                : Stream.empty();
    }

    private static boolean usesState(TypedBody body) {
        BodySyntax syntax = body.syntax();
        boolean changesField = !body.member().isConstructor()
                && syntax.expressions().stream()
                        .flatMap(each -> Trees.changedBy(each).stream())
                        .anyMatch(each -> body.field(each).isPresent()
                                && syntax.variable(each).isEmpty());
        return changesField
                || syntax.calls().stream()
                        .filter(call -> body.targets(call).isEmpty())
                        .anyMatch(call -> body.operations(call).stream().anyMatch(StatementApis::sends)
                                || (Callbacks.givesNextValue(call.name())
                                        && syntax.chain(call)
                                                .noneMatch(each ->
                                                        Trees.methodOf(each).equals("iterator"))));
    }
}
