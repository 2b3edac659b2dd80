package dev.fencing.java.claims.steps;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.StatefulMethods;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.stream.Stream;

/**
 * Tells {@link KeyNames} what a method does with the keys that it is given.
 *
 * <pre>{@code
 * sorted(ids)      // has every key of its argument
 * firstHalf(ids)   // does not
 * }</pre>
 */
record KeyFunctions(CallGraph graph) {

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
        return Worklist.closure(body.targetsWithBody(call), new StatefulMethods(graph)::callees).stream()
                .map(graph::body);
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
