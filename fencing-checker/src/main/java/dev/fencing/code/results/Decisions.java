package dev.fencing.code.results;

import dev.fencing.code.cfg.Edge.Kind;
import dev.fencing.code.cfg.Instruction;
import dev.fencing.code.cfg.Node;
import dev.fencing.code.library.Callbacks;
import dev.fencing.code.results.Fact.Dependence;
import dev.fencing.code.results.Rejection.Phase;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides a branch for a rejected write, and derives what is control dependent on it. */
final class Decisions {

    private Decisions() {}

    /** Returns the edges that the path takes. */
    static List<Kind> take(Node node, Fact condition, PathState path) {
        if (condition.dependence() == Dependence.NONE) {
            return List.of(Kind.TRUE, Kind.FALSE);
        }
        Rejection rejection = path.rejection;
        rejection.escape(condition);
        boolean holds = condition.truth().orElse(true);
        Set<Node> rejected = node.reachableBy(holds ? Kind.TRUE : Kind.FALSE);
        Set<Node> applied = node.reachableBy(holds ? Kind.FALSE : Kind.TRUE);
        Set<Node> common = new HashSet<>(rejected);
        common.retainAll(applied);
        rejected.removeAll(common);
        applied.removeAll(common);
        rejection.reaction.addAll(rejected);
        if (condition.truth().isEmpty()) {
            rejection.reaction.addAll(applied);
            path.advance(Phase.HANDLED);
            return List.of(Kind.TRUE, Kind.FALSE);
        }
        applied.forEach(skipped -> markChanged(skipped, path));
        // Two loops expect a count of 0: one that writes until nothing is left, and one that searches for a row.
        Optional<Statement.Loop> ifApplied = repeatedLoop(applied, rejection);
        Optional<Statement.Loop> ifRejected = repeatedLoop(rejected, rejection);
        boolean appliedIsInner = ifApplied
                .filter(loop -> ifRejected
                        .map(other -> other.span().contains(loop.span()))
                        .orElse(true))
                .isPresent();
        boolean expected = appliedIsInner
                ? !visitsElements(ifApplied.orElseThrow())
                : ifRejected.filter(Decisions::visitsElements).isPresent();
        path.advance(expected && path.phase == Phase.UNTESTED ? Phase.HANDLED : Phase.NOTICED);
        return List.of(holds ? Kind.TRUE : Kind.FALSE);
    }

    /** Later code can tell from a variable that the statement which changes it was skipped. */
    private static void markChanged(Node node, PathState path) {
        if (!(node.instruction() instanceof Instruction.Execute execute)
                || !(execute.statement() instanceof Statement.Run run)) {
            return;
        }
        Optional<Expression> target = Optional.empty();
        if (run.expression() instanceof Expression.Assignment assignment) {
            target = Optional.of(assignment.target());
        } else if (run.expression() instanceof Expression.Operation operation
                && node.successor(Kind.NORMAL)
                        .filter(next -> next.instruction() instanceof Instruction.LoopEnd end
                                && end.loop().after().contains(operation))
                        .isEmpty()) {
            target = operation.operands().stream().findFirst();
        } else if (run.expression() instanceof Expression.Call call
                && path.rejection.calls.flow(call) == Callbacks.Flow.STORE) {
            target = call.receiver();
        }
        target.map(PathState::nameOf)
                .ifPresent(name -> path.set(name, path.get(name).atLeast(Dependence.CONTROL)));
    }

    private static Optional<Statement.Loop> repeatedLoop(Set<Node> nodes, Rejection rejection) {
        return nodes.stream()
                .sorted(Comparator.comparingInt(Node::index))
                .flatMap(node ->
                        node.instruction() instanceof Instruction.LoopEnd end ? Stream.of(end.loop()) : Stream.empty())
                .filter(loop -> loop.span().contains(rejection.origin))
                .findFirst();
    }

    private static boolean visitsElements(Statement.Loop loop) {
        return loop.over().isPresent()
                || loop.condition().stream()
                        .flatMap(condition -> Trees.find(condition, Expression.Call.class))
                        .anyMatch(call -> Callbacks.advancesCursor(call.name()));
    }
}
