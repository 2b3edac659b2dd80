package dev.fencing.code.checks.claims;

import dev.fencing.budget.Worklist;
import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.cfg.Fixpoint;
import dev.fencing.code.library.Callbacks;
import dev.fencing.code.library.Containers;
import dev.fencing.code.library.StatementApis;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells {@link KeyNames} what a method does with the keys that it is given.
 *
 * <pre>{@code
 * parse(id)        // gives the same key each time
 * nextId(queue)    // does not
 * firstHalf(ids)   // does, but not every key of its argument
 * }</pre>
 */
record KeyFunctions(CallGraph graph) {

    private record Stateful(Fixpoint<Member, Boolean> methods) {}

    /** Whether two calls with the same operands may give different values. */
    boolean mayVary(TypedBody body, Expression.Call call) {
        return body.targets(call).isEmpty()
                ? Callbacks.givesNextValue(call.name())
                : body.targetsWithBody(call).stream().anyMatch(this::reachesState);
    }

    private boolean reachesState(Member method) {
        return graph.module()
                .shared(
                        Stateful.class,
                        "",
                        () -> new Stateful(new Fixpoint<>(each -> Set.of(
                                usesState(graph.body(each)) || callees(each).anyMatch(this::reachesState)))))
                .methods()
                .get(method)
                .contains(true);
    }

    private Stream<Member> callees(Member method) {
        TypedBody body = graph.body(method);
        return body.syntax().calls().stream().flatMap(each -> body.targetsWithBody(each).stream());
    }

    /** Whether the result of a static method or a helper may lack elements of a collection among its arguments. */
    boolean mayDropElements(TypedBody body, Expression.Call call) {
        if (body.targets(call).isEmpty()) {
            return dropsElements(body, call);
        }
        return withCallees(body, call)
                .anyMatch(helper -> helper.syntax().calls().stream().anyMatch(each -> dropsElements(helper, each))
                        || helper.syntax().nodes(Statement.Loop.class).anyMatch(KeyFunctions::maySkip));
    }

    private Stream<TypedBody> withCallees(TypedBody body, Expression.Call call) {
        return Worklist.closure(body.targetsWithBody(call), this::callees).stream()
                .map(graph::body);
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

    private static boolean dropsElements(TypedBody body, Expression.Call call) {
        boolean isInLoop = body.syntax()
                .nodes(Statement.Loop.class)
                .anyMatch(loop -> loop.span().contains(call.span()));
        boolean takesOne =
                Containers.returnsElement(call.name(), call.arguments().size())
                        && KeyNames.isSequence(body.owner(call));
        return Callbacks.selectsElements(call.name()) || (takesOne && !isInLoop);
    }

    private static boolean maySkip(Statement.Loop loop) {
        return KeyNames.visitedBy(loop).isEmpty()
                || Trees.find(loop.body(), Statement.class)
                        .anyMatch(each -> each instanceof Statement.If
                                || each instanceof Statement.Choose
                                || each instanceof Statement.Leave
                                || each instanceof Statement.Return);
    }
}
