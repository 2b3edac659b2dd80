package dev.fencing.code.checks.claims;

import dev.fencing.budget.Budget;
import dev.fencing.code.cfg.ControlFlowGraph;
import dev.fencing.code.cfg.Edge;
import dev.fencing.code.cfg.Instruction;
import dev.fencing.code.cfg.Node;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the code that may run for the same job after a call has returned.
 *
 * @param isOverJobs whether each iteration of a loop is another job
 * @param mayThrow whether a statement may lead to the handlers around it
 */
record FollowingCode(Span call, Predicate<Statement.Loop> isOverJobs, Predicate<Statement> mayThrow) {

    /**
     * @param statements the statements and conditions, which include that of the call only if it may run again
     * @param mayReturn whether the code may end otherwise than with an exception
     */
    record Found(List<Statement> statements, boolean mayReturn) {}

    Found in(Statement body, boolean callMayReturn, boolean callMayThrow) {
        List<Node> nodes = ControlFlowGraph.of(body).nodes();
        Deque<Node> pending = new ArrayDeque<>();
        List<Node> starts = nodes.stream()
                .filter(node -> node.instruction()
                        .code()
                        .filter(code -> code.span().contains(call))
                        .isPresent())
                .toList();
        for (Node start : starts) {
            boolean isThrown = start.instruction().code().orElseThrow() instanceof Statement.Throw;
            start.edges().stream()
                    .filter(edge -> edge.kind() == Edge.Kind.EXCEPTION ? callMayThrow || isThrown : callMayReturn)
                    .forEach(edge -> pending.add(edge.to()));
        }
        boolean startsNextJob = false;
        Set<Node> reached = new LinkedHashSet<>();
        while (!pending.isEmpty()) {
            Budget.spend(10);
            Node node = pending.pop();
            if (!reached.add(node)) {
                continue;
            }
            if (node.instruction() instanceof Instruction.LoopEnd end
                    && end.loop().body().span().contains(call)
                    && isOverJobs.test(end.loop())) {
                startsNextJob = true;
                pending.addAll(exits(
                        nodes.subList(
                                node.successor(Edge.Kind.NORMAL).orElseThrow().index(), node.index()),
                        node));
            } else {
                // An exception passes through nodes without code on its way to an outer handler.
                pending.addAll(successors(
                        node, node.instruction().code().map(mayThrow::test).orElse(isDispatch(node))));
            }
        }
        return new Found(
                reached.stream()
                        .flatMap(node -> node.instruction().code().stream())
                        .toList(),
                starts.isEmpty() || startsNextJob || reached.contains(nodes.get(nodes.size() - 1)));
    }

    /** Whether an expression is evaluated after a call, in the same statement or condition. */
    static boolean completesStatement(Statement body, Expression call, Expression other) {
        return other.span().end() >= call.span().end()
                && Trees.find(body, Expression.class)
                        .anyMatch(outer -> outer.span().contains(call.span())
                                && outer.span().contains(other.span()));
    }

    /** Whatever follows a loop also follows each of its jobs. */
    private static List<Node> exits(List<Node> loop, Node end) {
        return loop.stream()
                .flatMap(node -> successors(node, false).stream())
                .filter(next -> next.index() > end.index())
                .toList();
    }

    private static boolean isDispatch(Node node) {
        return node.successor(Edge.Kind.NORMAL)
                .filter(next -> next.instruction() instanceof Instruction.Catch)
                .isPresent();
    }

    private static List<Node> successors(Node node, boolean withExceptions) {
        return node.edges().stream()
                .filter(edge -> withExceptions || edge.kind() != Edge.Kind.EXCEPTION)
                .map(Edge::to)
                .toList();
    }
}
