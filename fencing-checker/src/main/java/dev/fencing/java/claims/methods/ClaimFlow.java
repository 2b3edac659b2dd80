package dev.fencing.java.claims.methods;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.methods.ValueOnPath.Plain;
import dev.fencing.java.claims.methods.ValueOnPath.Range;
import dev.fencing.java.claims.steps.KeyNames;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.syntax.cfg.ControlFlowGraph;
import dev.fencing.java.syntax.cfg.DataflowAnalysis;
import dev.fencing.java.syntax.cfg.Edge;
import dev.fencing.java.syntax.cfg.Instruction;
import dev.fencing.java.syntax.cfg.Node;
import dev.fencing.java.syntax.cfg.Solver;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Follows the paths of a claim method through its statements. Paths are kept apart, so a flag can carry a count. */
record ClaimFlow(WonClaims method) implements DataflowAnalysis<Set<ClaimPath>> {

    private static final String RESULT = "<result>";
    private static final String SELECTOR = "<selector>";

    /** Returns the paths that leave a graph normally, each with its result. */
    List<ClaimPath> run(ControlFlowGraph graph, ClaimPath entry) {
        return Solver.solve(graph, Set.of(entry.set(RESULT, Plain.UNKNOWN)), this).stream()
                .flatMap(Set::stream)
                .map(path -> path.giving(path.get(RESULT)).set(RESULT, entry.get(RESULT)))
                .toList();
    }

    /** Whether a path is in a loop over elements, or has left it before the last one. */
    static boolean hasUnvisitedElements(ClaimPath path, Statement.Loop loop) {
        return path.get(entered(loop)).is(Plain.TRUE);
    }

    @Override
    public Set<ClaimPath> join(Set<ClaimPath> one, Set<ClaimPath> other) {
        Set<ClaimPath> both = new HashSet<>(one);
        both.addAll(other);
        return both;
    }

    @Override
    public Map<Edge.Kind, Set<ClaimPath>> transfer(Node node, Set<ClaimPath> before) {
        Map<Edge.Kind, Set<ClaimPath>> after = new EnumMap<>(Edge.Kind.class);
        BiConsumer<Edge.Kind, ClaimPath> take = (edge, path) ->
                after.computeIfAbsent(edge, any -> new HashSet<>()).add(path.giving(Plain.UNKNOWN));
        Optional<Span> claim = node.instruction().code().flatMap(code -> method.claimIn(code.span()));
        for (ClaimPath path : before) {
            Budget.spend(30 + path.variables().size());
            // A claim that throws, as for a duplicate key, has changed no row.
            take.accept(
                    Edge.Kind.EXCEPTION,
                    claim.map(call -> path.after(call, ClaimPath.Outcome.NONE)).orElse(path));
            for (ClaimPath next : step(node.instruction(), path)) {
                take.accept(Edge.Kind.NORMAL, next);
                if (next.value().mayBe(true)) {
                    take.accept(Edge.Kind.TRUE, next);
                }
                if (next.value().mayBe(false)) {
                    take.accept(Edge.Kind.FALSE, next);
                }
            }
        }
        return after;
    }

    private List<ClaimPath> step(Instruction instruction, ClaimPath path) {
        if (instruction instanceof Instruction.Execute execute) {
            return execute(execute.statement(), path);
        } else if (instruction instanceof Instruction.Branch branch) {
            // The head of a loop over indexes has already decided whether an element remains.
            return branch.owner() instanceof Statement.Loop loop
                            && KeyNames.visitedBy(loop).isPresent()
                    ? List.of(path.giving(Plain.TRUE))
                    : method.evaluate(branch.condition(), path);
        } else if (instruction instanceof Instruction.Select select) {
            return store(SELECTOR, select.selector(), path);
        } else if (instruction instanceof Instruction.Match match
                && match.variable().isPresent()) {
            Expression.TypePattern pattern = match.variable().get();
            ValueOnPath value = path.get(SELECTOR);
            boolean isCertain =
                    value instanceof Range && Containers.isValue(pattern.type().name());
            return List.of(path.set(pattern.name(), value).giving(isCertain ? Plain.TRUE : Plain.UNKNOWN));
        } else if (instruction instanceof Instruction.Match match) {
            return match.labels().stream()
                    .flatMap(label -> method.evaluate(label, path).stream())
                    .map(label -> label.giving(path.get(SELECTOR).equalTo(label.value())))
                    .toList();
        } else if (instruction instanceof Instruction.EnterLoop enter) {
            return KeyNames.visitedBy(enter.loop())
                    .map(over -> store(elements(enter.loop()), over, path.set(entered(enter.loop()), Plain.UNKNOWN)))
                    .orElse(List.of(path));
        } else if (instruction instanceof Instruction.LoopHead head) {
            return KeyNames.visitedBy(head.loop())
                    .map(over -> iterate(head.loop(), over, path))
                    .orElse(List.of(path.giving(Plain.TRUE)));
        }
        return List.of(instruction instanceof Instruction.LoopEnd ? path.nextElement() : path);
    }

    private List<ClaimPath> iterate(Statement.Loop loop, Expression over, ClaimPath path) {
        ValueOnPath elements = path.get(elements(loop));
        boolean claims = method.claimIn(loop.body().span()).isPresent();
        List<ClaimPath> next = new ArrayList<>();
        if (!elements.is(Plain.EMPTY)) {
            next.add((claims ? path.unclaimed() : path)
                    .set(
                            ((Statement.Local) loop.before().get(0)).name(),
                            loop.over().isPresent() ? elements.element() : Plain.UNKNOWN)
                    .set(entered(loop), Plain.TRUE)
                    .giving(Plain.TRUE));
        }
        ClaimPath end = path.set(entered(loop), Plain.UNKNOWN)
                .set(elements(loop), Plain.UNKNOWN)
                .giving(Plain.FALSE);
        if (hasUnvisitedElements(path, loop)) {
            // If any iteration can end without a won claim, so can the last, and that path proves nothing.
            next.add(claims ? method.claimedAll(over, end) : end);
        } else if (!(elements instanceof Range)) {
            next.add(method.without(over, Plain.EMPTY, end));
        }
        return next;
    }

    private List<ClaimPath> execute(Statement statement, ClaimPath path) {
        if (statement instanceof Statement.Local local) {
            return local.initializer()
                    .map(value -> store(local.name(), value, path))
                    .orElse(List.of(path));
        } else if (statement instanceof Statement.Run run) {
            return method.evaluate(run.expression(), path);
        } else if (statement instanceof Statement.Return result) {
            return result.value().map(value -> store(RESULT, value, path)).orElse(List.of(path));
        }
        return statement instanceof Statement.Yield result ? store(RESULT, result.value(), path) : List.of(path);
    }

    private List<ClaimPath> store(String variable, Expression value, ClaimPath path) {
        return ClaimPath.map(method.evaluate(value, path), each -> each.set(variable, each.value()));
    }

    private static String elements(Statement.Loop loop) {
        return "<elements>" + loop.span().start();
    }

    private static String entered(Statement.Loop loop) {
        return "<entered>" + loop.span().start();
    }
}
