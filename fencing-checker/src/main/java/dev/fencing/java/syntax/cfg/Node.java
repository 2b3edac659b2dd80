package dev.fencing.java.syntax.cfg;

import dev.fencing.java.budget.Worklist;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A node of a control-flow graph. Nodes are numbered so that only back edges lead to a lower index. */
public final class Node {

    final List<Edge> incoming = new ArrayList<>(2);
    final List<Edge> outgoing = new ArrayList<>(2);
    private final int index;
    private final Instruction instruction;
    private final boolean inFinally;

    Node(int index, Instruction instruction, boolean inFinally) {
        this.index = index;
        this.instruction = instruction;
        this.inFinally = inFinally;
    }

    public int index() {
        return index;
    }

    public Instruction instruction() {
        return instruction;
    }

    public boolean isInFinally() {
        return inFinally;
    }

    public List<Edge> edges() {
        return List.copyOf(outgoing);
    }

    public Optional<Node> successor(Edge.Kind kind) {
        for (Edge edge : outgoing) {
            if (edge.kind() == kind) {
                return Optional.of(edge.to());
            }
        }
        return Optional.empty();
    }

    /** Returns the nodes that can follow an edge of this node without an exception or another loop iteration. */
    public Set<Node> reachableBy(Edge.Kind kind) {
        return Worklist.closure(
                successor(kind).stream().toList(),
                next -> next.outgoing.stream()
                        .filter(edge -> edge.kind() != Edge.Kind.EXCEPTION && !edge.isBackEdge())
                        .map(Edge::to));
    }
}
