package dev.fencing.java.jobs.entities;

import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.syntax.cfg.ControlFlowGraph;
import dev.fencing.java.syntax.cfg.DataflowAnalysis;
import dev.fencing.java.syntax.cfg.Edge;
import dev.fencing.java.syntax.cfg.Instruction;
import dev.fencing.java.syntax.cfg.Node;
import dev.fencing.java.syntax.cfg.Solver;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the assignments and other uses of a variable that may precede a use without a later assignment in between.
 * Within one statement, such as one that contains a lambda, and in compiled code, every assignment counts.
 */
final class ReachingUses implements DataflowAnalysis<Set<Span>> {

    private record State(Span code, Set<Span> before) {}

    private final BodySyntax syntax;
    private final Object declaration;
    private final Span declared;
    private final NavigableMap<Integer, Expression> uses = new TreeMap<>();
    private final NavigableMap<Integer, State> states = new TreeMap<>();

    /** Analyses one variable. The state holds the positions of its uses, and {@code declared} for its first value. */
    ReachingUses(TypedBody body, Object declaration, Predicate<Expression> tracked) {
        this.syntax = body.syntax();
        this.declaration = declaration;
        this.declared = body.member().method().span();
        if (!body.member().isCompiled()) {
            syntax.uses(declaration).stream()
                    .filter(tracked)
                    .forEach(use -> uses.put(use.span().start(), use));
        }
        if (!uses.isEmpty()) {
            body.member()
                    .method()
                    .body()
                    .ifPresent(code -> Solver.solve(ControlFlowGraph.of(code), Set.of(declared), this));
        }
    }

    boolean hasInitialValue(Expression use) {
        return state(use).map(state -> state.before().contains(declared)).orElse(true);
    }

    boolean reaches(Expression earlier, Expression use) {
        boolean assigns = syntax.parent(earlier).orElse(null) instanceof Expression.Assignment;
        return state(use)
                .map(state -> state.before().contains(earlier.span())
                        || (state.code().contains(earlier.span())
                                && (assigns
                                        || earlier.span().end() <= use.span().start())))
                .orElse(assigns);
    }

    private Optional<State> state(Expression use) {
        return Optional.ofNullable(states.floorEntry(use.span().start()))
                .map(Map.Entry::getValue)
                .filter(state -> state.code().contains(use.span()));
    }

    @Override
    public Set<Span> join(Set<Span> one, Set<Span> other) {
        return Stream.concat(one.stream(), other.stream()).collect(Collectors.toSet());
    }

    @Override
    public Map<Edge.Kind, Set<Span>> transfer(Node node, Set<Span> before) {
        Set<Span> after = new HashSet<>(before);
        Optional<Span> code = node.instruction().code().map(Statement::span);
        if (node.instruction() instanceof Instruction.LoopHead head
                && head.loop().over().isPresent()
                && head.loop().before().contains(declaration)) {
            after = Set.of(declared);
        } else if (node.instruction() instanceof Instruction.Execute execute) {

            if (execute.statement().equals(declaration)) {
                after = Set.of(declared);
            } else if (execute.statement() instanceof Statement.Run run
                    && run.expression() instanceof Expression.Assignment assignment
                    && assignment.target().equals(uses.get(assignment.span().start()))) {
                after = Set.of();
            }
        }
        if (code.isPresent()) {
            states.merge(
                    code.get().start(),
                    new State(code.get(), before),
                    (one, other) -> new State(one.code(), join(one.before(), other.before())));
            after = join(
                    after,
                    uses.subMap(code.get().start(), code.get().end()).values().stream()
                            .map(Expression::span)
                            .collect(Collectors.toSet()));
        }
        return DataflowAnalysis.onEveryEdge(after, join(before, after));
    }
}
