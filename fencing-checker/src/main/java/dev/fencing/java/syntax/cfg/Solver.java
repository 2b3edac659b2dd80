package dev.fencing.java.syntax.cfg;

import dev.fencing.java.budget.Budget;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes the fixed point of an analysis. Nodes are visited in order and inner loops stabilise first, so a node
 * outside any loop is evaluated exactly once.
 */
public final class Solver<S> {

    private final DataflowAnalysis<S> analysis;
    private final IdentityHashMap<Edge, S> states = new IdentityHashMap<>();
    private final Map<Node, S> loops = new HashMap<>();

    private Solver(DataflowAnalysis<S> analysis) {
        this.analysis = analysis;
    }

    /** Returns the state at the normal exit, or nothing if that is unreachable. */
    public static <S> Optional<S> solve(ControlFlowGraph graph, S entry, DataflowAnalysis<S> analysis) {
        return new Solver<>(analysis).run(graph.nodes(), entry);
    }

    private Optional<S> run(List<Node> nodes, S entry) {
        Node node = nodes.get(0);
        Optional<S> state = Optional.of(entry);
        while (node.index() < nodes.size() - 1) {
            visit(node, state);
            state = nextPass(node);
            if (state.isPresent()) {
                node = node.outgoing.get(0).to();
            } else {
                node = nodes.get(node.index() + 1);
                state = enter(node);
            }
        }
        return state;
    }

    private void visit(Node node, Optional<S> before) {
        Budget.visit(1 + node.outgoing.size());
        Map<Edge.Kind, S> after = before.isPresent() ? analysis.transfer(node, before.get()) : Map.of();
        for (Edge edge : node.outgoing) {
            S state = after.get(edge.kind());
            if (state == null) {
                states.remove(edge);
            } else {
                states.put(edge, state);
            }
        }
    }

    private Optional<S> nextPass(Node node) {
        if (node.outgoing.isEmpty() || !node.outgoing.get(0).isBackEdge()) {
            return Optional.empty();
        }
        Edge back = node.outgoing.get(0);
        S afterIteration = states.remove(back);
        S previous = loops.get(back.to());
        if (afterIteration == null || previous == null) {
            return Optional.empty();
        }
        Optional<S> next = analysis.widen(back.to(), previous, afterIteration);
        next.ifPresent(state -> loops.put(back.to(), state));
        return next;
    }

    private Optional<S> enter(Node node) {
        S joined = analysis.restartsLoops() ? null : loops.get(node);
        for (Edge edge : node.incoming) {
            S state = states.get(edge);
            if (state != null) {
                joined = joined == null ? state : analysis.join(joined, state);
            }
            if (edge.isBackEdge() && joined != null) {
                loops.put(node, joined);
                analysis.enterLoop(node);
            }
        }
        return Optional.ofNullable(joined);
    }
}
