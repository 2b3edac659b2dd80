package dev.fencing.code.results;

import dev.fencing.code.cfg.Analysis;
import dev.fencing.code.cfg.ControlFlowGraph;
import dev.fencing.code.cfg.Edge.Kind;
import dev.fencing.code.cfg.Instruction;
import dev.fencing.code.cfg.Node;
import dev.fencing.code.cfg.Solver;
import dev.fencing.code.results.Fact.Dependence;
import dev.fencing.code.results.Rejection.Phase;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Conditional constant propagation through one graph, under the assumption that one write is rejected. */
final class RejectionFlow implements Analysis<Map<Phase, Map<String, Fact>>> {

    private static final String SELECTOR = "<selector>";
    private static final Set<String> NOTHING_DONE = Set.of("false", "null", "0");

    private final Rejection rejection;
    private final ControlFlowGraph graph;
    private Optional<Fact> returned = Optional.empty();

    RejectionFlow(Rejection rejection, ControlFlowGraph graph) {
        this.rejection = rejection;
        this.graph = graph;
    }

    /** Returns the variables at the exit, for each phase after the rejection that reaches it. */
    Map<Phase, Map<String, Fact>> solve(Phase phase, Map<String, Fact> variables) {
        Map<Phase, Map<String, Fact>> exit = new EnumMap<>(Phase.class);
        Solver.solve(graph, Map.of(phase, variables), this).ifPresent(exit::putAll);
        exit.remove(Phase.BEFORE);
        return exit;
    }

    /** Returns the result of the body if it depends on the rejection. */
    Optional<Fact> returned() {
        return returned;
    }

    @Override
    public Map<Phase, Map<String, Fact>> join(Map<Phase, Map<String, Fact>> one, Map<Phase, Map<String, Fact>> other) {
        Map<Phase, Map<String, Fact>> joined = new EnumMap<>(one);
        other.forEach((phase, variables) -> joined.merge(phase, variables, RejectionFlow::joinVariables));
        return joined;
    }

    static Map<String, Fact> joinVariables(Map<String, Fact> one, Map<String, Fact> other) {
        Map<String, Fact> joined = new HashMap<>(one);
        other.forEach((name, fact) -> joined.merge(name, fact, Fact::join));
        return joined;
    }

    @Override
    public Map<Kind, Map<Phase, Map<String, Fact>>> transfer(Node node, Map<Phase, Map<String, Fact>> before) {
        Map<Kind, Map<Phase, Map<String, Fact>>> after = new EnumMap<>(Kind.class);
        before.forEach((phase, variables) -> {
            if (phase == Phase.BEFORE || phase == Phase.UNTESTED) {
                after.merge(
                        Kind.EXCEPTION, Map.of(phase == Phase.BEFORE ? phase : Phase.HANDLED, variables), this::join);
            }
            boolean atOrigin = phase == Phase.BEFORE
                    && spanOf(node)
                            .filter(span -> span.contains(rejection.origin))
                            .isPresent();
            for (boolean rejects : atOrigin ? List.of(false, true) : List.of(false)) {
                PathState path =
                        new PathState(rejection, phase, variables, rejects, phase != Phase.BEFORE && isReaction(node));
                for (Kind kind : step(node, path)) {
                    if (!path.ended) {
                        after.merge(kind, Map.of(path.phase, path.variables), this::join);
                    }
                }
            }
        });
        return after;
    }

    private boolean isReaction(Node node) {
        return rejection.attempt.isPresent()
                ? spanOf(node).filter(rejection.origin::contains).isPresent()
                : rejection.reaction.contains(node);
    }

    private static Optional<Span> spanOf(Node node) {
        Instruction instruction = node.instruction();
        if (instruction instanceof Instruction.Execute execute) {
            return Optional.of(execute.statement().span());
        } else if (instruction instanceof Instruction.Branch branch) {
            return Optional.of(branch.condition().span());
        } else if (instruction instanceof Instruction.Select select) {
            return Optional.of(select.selector().span());
        } else if (instruction instanceof Instruction.EnterLoop enter) {
            return enter.loop().over().map(Expression::span);
        }
        return instruction instanceof Instruction.Catch handler
                ? Optional.of(handler.clause().span())
                : Optional.empty();
    }

    private List<Kind> step(Node node, PathState path) {
        Instruction instruction = node.instruction();
        FactEvaluator evaluator = new FactEvaluator(path);
        if (instruction instanceof Instruction.Execute execute) {
            checkContinuationAfterCatch(node, execute.statement(), path);
            execute(execute.statement(), path, evaluator);
        } else if (instruction instanceof Instruction.Branch branch) {
            Fact condition = evaluator.evaluate(branch.condition());
            return Decisions.take(node, Comparisons.onlyRejectsManyRows(branch) ? Fact.UNRELATED : condition, path);
        } else if (instruction instanceof Instruction.Select select) {
            path.set(SELECTOR, evaluator.evaluate(select.selector()));
        } else if (instruction instanceof Instruction.Match match) {
            return Decisions.take(node, evaluator.matches(path.get(SELECTOR), match.labels()), path);
        } else if (instruction instanceof Instruction.EnterLoop enter
                && enter.loop().over().isPresent()) {
            Fact elements = evaluator.evaluate(enter.loop().over().get());
            if (elements.dependence() != Dependence.NONE && !elements.isCount()) {
                // The number of iterations may itself depend on the write.
                rejection.escape(elements);
                path.advance(Phase.HANDLED);
            }
            path.set(((Statement.Local) enter.loop().before().get(0)).name(), elements);
        } else if (instruction instanceof Instruction.LoopHead head) {
            return head.loop().over().isPresent() ? List.of(Kind.TRUE, Kind.FALSE) : List.of(Kind.TRUE);
        } else if (instruction instanceof Instruction.LoopEnd end) {
            path.ended = path.phase == Phase.NOTICED
                    && end.loop().span().contains(rejection.origin)
                    && rejection.calls.claimsPerIteration(end.loop().span());
        } else if (instruction instanceof Instruction.Catch handler
                && path.rejects
                && handler.clause().span().equals(rejection.origin)) {
            path.advance(Phase.NOTICED);
            path.set(handler.clause().name(), new Fact(Dependence.CONTROL, Fact.EXCEPTION + rejection.exception));
        }
        return List.of(Kind.NORMAL);
    }

    /** After the exception was caught and forgotten, any further statement treats the write as applied. */
    private void checkContinuationAfterCatch(Node node, Statement statement, PathState path) {
        if (rejection.attempt.isEmpty() || path.phase != Phase.NOTICED || path.reacting || node.isInFinally()) {
            return;
        }
        boolean ends = statement instanceof Statement.Throw
                || (statement instanceof Statement.Return result
                        && result.value()
                                .filter(value -> !(value instanceof Expression.Value literal
                                        && NOTHING_DONE.contains(literal.asWritten())))
                                .isEmpty());
        boolean loopUpdate = node.successor(Kind.NORMAL)
                .filter(next -> next.instruction() instanceof Instruction.LoopEnd end
                        && !end.loop().body().span().contains(statement.span()))
                .isPresent();
        boolean separateExecution = graph.nodes().stream()
                .anyMatch(each -> each.instruction() instanceof Instruction.LoopEnd end
                        && end.loop().span().contains(rejection.origin)
                        && !end.loop().span().contains(statement.span())
                        && rejection.calls.claimsPerIteration(end.loop().span()));
        rejection.continues |= rejection.write().contains(statement.span())
                || !(ends || loopUpdate || separateExecution || rejection.recorded);
    }

    private void execute(Statement statement, PathState path, FactEvaluator evaluator) {
        if (statement instanceof Statement.Local local) {
            path.set(
                    local.name(),
                    local.initializer()
                            .map(value -> evaluator.evaluateAs(local.type(), value))
                            .orElse(Fact.UNRELATED));
        } else if (statement instanceof Statement.Run run) {
            evaluator.evaluate(run.expression());
        } else if (statement instanceof Statement.Return result) {
            result.value().ifPresent(value -> {
                Fact fact = evaluator.evaluate(value);
                boolean function = value instanceof Expression.Lambda || value instanceof Expression.Reference;
                returns(function && rejection.calls.returnsVoidFunction() ? Fact.UNRELATED : fact, path);
            });
        } else if (statement instanceof Statement.Yield result) {
            returns(evaluator.evaluate(result.value()), path);
        } else if (statement instanceof Statement.Declare declare) {
            evaluator.localClass(declare.type());
        } else if (statement instanceof Statement.Throw thrown) {
            boolean used = rejection.used;
            String value = evaluator.evaluate(thrown.value()).constant();
            // Quoting the count in a message does not test it.
            rejection.used = used;
            if (path.reacting) {
                String type = thrown.value() instanceof Expression.New created
                        ? Exceptions.simpleName(created.type())
                        : value.replace(Fact.EXCEPTION, "");
                rejection.thrown.add(new Rejection.Thrown(statement.span(), type));
            }
        }
    }

    private void returns(Fact value, PathState path) {
        if (!path.ended && (value.dependence() != Dependence.NONE || path.reacting)) {
            Fact result = value.atLeast(Dependence.DATA);
            returned = Optional.of(returned.map(result::join).orElse(result));
        }
    }
}
