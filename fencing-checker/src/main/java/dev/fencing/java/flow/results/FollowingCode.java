package dev.fencing.java.flow.results;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.syntax.cfg.ControlFlowGraph;
import dev.fencing.java.syntax.cfg.Edge;
import dev.fencing.java.syntax.cfg.Instruction;
import dev.fencing.java.syntax.cfg.Node;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the code that may run for the same job after a call has returned.
 *
 * @param isOverJobs whether each iteration of a loop is another job
 * @param mayThrow whether a statement may lead to the handlers around it
 */
public record FollowingCode(
        BodySyntax syntax, Expression call, Predicate<Statement.Loop> isOverJobs, Predicate<Statement> mayThrow) {

    /**
     * The code that may run after the call.
     *
     * @param statements the statements and conditions, which include that of the call only if it may run again
     * @param mayReturn whether the code may end otherwise than with an exception
     * @param result the literal that the code then returns, if it is always the same
     */
    public record Found(List<Statement> statements, boolean mayReturn, Optional<String> result) {}

    private record Step(Node to, KnownLiterals known) {}

    public Found in(Statement body, boolean callMayReturn, boolean callMayThrow, Optional<String> callResult) {
        List<Node> nodes = ControlFlowGraph.of(body).nodes();
        Deque<Step> pending = new ArrayDeque<>();
        Set<Optional<String>> results = new HashSet<>();
        List<Node> starts = nodes.stream()
                .filter(node -> node.instruction()
                        .code()
                        .filter(code -> code.span().contains(call.span()))
                        .isPresent())
                .toList();
        KnownLiterals before = KnownLiterals.around(syntax, body, call);
        for (Node start : starts) {
            boolean isThrown = start.instruction().code().orElseThrow() instanceof Statement.Throw;
            KnownLiterals after = callResult
                    .map(result -> before.withResult(call, result))
                    .orElse(before)
                    .after(start);
            returnedBy(start, after).forEach(results::add);
            for (Edge edge : start.edges()) {
                if (edge.kind() == Edge.Kind.EXCEPTION) {
                    if (callMayThrow || isThrown) {
                        pending.add(new Step(edge.to(), before));
                    }
                } else if (callMayReturn && after.allows(edge)) {
                    pending.add(new Step(edge.to(), after));
                }
            }
        }
        boolean startsNextJob = false;
        Map<Node, KnownLiterals> reached = new LinkedHashMap<>();
        while (!pending.isEmpty()) {
            Budget.spend(10);
            Step step = pending.pop();
            Node node = step.to();
            // A node is visited again only if less is known there.
            KnownLiterals earlier = reached.get(node);
            KnownLiterals kept = step.known().after(node);
            KnownLiterals known = earlier == null ? kept : earlier.join(kept);
            if (known.equals(earlier)) {
                continue;
            }
            reached.put(node, known);
            returnedBy(node, known).forEach(results::add);
            Stream<Edge> next;
            if (node.instruction() instanceof Instruction.LoopEnd end
                    && end.loop().body().span().contains(call.span())
                    && isOverJobs.test(end.loop())) {
                startsNextJob = true;
                next = exits(
                        nodes.subList(
                                node.successor(Edge.Kind.NORMAL).orElseThrow().index(), node.index()),
                        node);
            } else {
                // An exception passes through nodes without code on its way to an outer handler.
                next = edges(node, node.instruction().code().map(mayThrow::test).orElse(isDispatch(node)));
            }
            next.filter(known::allows).forEach(edge -> pending.add(new Step(edge.to(), known)));
        }
        boolean isOpen = starts.isEmpty() || startsNextJob;
        return new Found(
                reached.keySet().stream()
                        .flatMap(node -> node.instruction().code().stream())
                        .toList(),
                isOpen || reached.containsKey(nodes.get(nodes.size() - 1)),
                isOpen || results.size() != 1
                        ? Optional.empty()
                        : results.iterator().next());
    }

    /** Includes the returns in lambdas, which may leave a Kotlin function. */
    private static Stream<Optional<String>> returnedBy(Node node, KnownLiterals known) {
        return node.instruction().code().stream()
                .flatMap(code -> Trees.find(code, Statement.Return.class))
                .map(each -> each.value().flatMap(known::of));
    }

    /** Whether an expression is evaluated after a call, in the same statement or condition. */
    public static boolean completesStatement(Statement body, Expression call, Expression other) {
        return other.span().end() >= call.span().end()
                && Trees.find(body, Expression.class)
                        .anyMatch(outer -> outer.span().contains(call.span())
                                && outer.span().contains(other.span()));
    }

    /** Whatever follows a loop also follows each of its jobs. */
    private static Stream<Edge> exits(List<Node> loop, Node end) {
        return loop.stream()
                .flatMap(node -> edges(node, false))
                .filter(edge -> edge.to().index() > end.index());
    }

    private static boolean isDispatch(Node node) {
        return node.successor(Edge.Kind.NORMAL)
                .filter(next -> next.instruction() instanceof Instruction.Catch)
                .isPresent();
    }

    private static Stream<Edge> edges(Node node, boolean withExceptions) {
        return node.edges().stream().filter(edge -> withExceptions || edge.kind() != Edge.Kind.EXCEPTION);
    }
}
