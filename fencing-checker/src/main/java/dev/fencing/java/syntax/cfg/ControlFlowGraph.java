package dev.fencing.java.syntax.cfg;

import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import java.util.List;

/**
 * The control-flow graph of a method, lambda, initializer or switch expression.
 *
 * @param nodes the entry first and the normal exit last
 */
public record ControlFlowGraph(List<Node> nodes) {

    public static ControlFlowGraph of(Statement body) {
        return new GraphBuilder().build(body);
    }

    /** No jump can leave a switch expression, so it has a graph of its own in which {@code yield} exits. */
    public static ControlFlowGraph of(Expression.Switch expression) {
        return new GraphBuilder().build(expression);
    }

    /** Returns the graph of a callback that runs any number of times. */
    public static ControlFlowGraph repeating(Statement body) {
        return new GraphBuilder().buildRepeating(body);
    }
}
