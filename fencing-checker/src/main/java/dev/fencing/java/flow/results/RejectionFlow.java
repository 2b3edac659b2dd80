package dev.fencing.java.flow.results;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.results.Rejection.Phase;
import dev.fencing.java.flow.results.RejectionFact.Dependence;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.cfg.ControlFlowGraph;
import dev.fencing.java.syntax.cfg.DataflowAnalysis;
import dev.fencing.java.syntax.cfg.Edge.Kind;
import dev.fencing.java.syntax.cfg.Instruction;
import dev.fencing.java.syntax.cfg.Node;
import dev.fencing.java.syntax.cfg.Solver;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Conditional constant propagation through one graph, under the assumption that one write is rejected. */
final class RejectionFlow implements DataflowAnalysis<Map<Phase, Map<String, RejectionFact>>> {

    // Pseudo-variables: the path has caught an exception, has had an effect, or returns a value from a lambda.
    static final String CAUGHT = "<caught>";
    static final String EFFECT = "<effect>";
    static final String RESULT = "<result>";
    /** The path has asked whether its claim is still held. */
    static final String CHECKED = "<checked>";

    private static final String SELECTOR = "<selector>";
    private static final Set<String> NOTHING_DONE = Set.of("false", "null", "0");

    private final Rejection rejection;
    private final ControlFlowGraph graph;

    /** Whether the graph is a lambda or switch expression, whose result stays in the method. */
    private final boolean nested;

    /** Whether only variables can hold the result, and no enclosing expression. */
    private boolean ownsResult;

    private Optional<RejectionFact> returned = Optional.empty();

    RejectionFlow(Rejection rejection, ControlFlowGraph graph, boolean nested) {
        this.nested = nested;
        this.rejection = rejection;
        this.graph = graph;
    }

    /** Returns the variables at the exit, for each phase after the rejection that reaches it. */
    Map<Phase, Map<String, RejectionFact>> solve(Phase phase, Map<String, RejectionFact> variables) {
        Map<Phase, Map<String, RejectionFact>> exit = new EnumMap<>(Phase.class);
        ownsResult = !nested || phase == Phase.BEFORE;
        Solver.solve(graph, Map.of(phase, variables), this).ifPresent(exit::putAll);
        exit.remove(Phase.BEFORE);
        rejection.lostOnSomePath |= !nested
                && exit.keySet().stream().anyMatch(Phase::isUntested)
                && !rejection.targets.contains(graph.nodes().get(graph.nodes().size() - 1));
        return exit;
    }

    /** Returns the result of the body if it depends on the rejection. */
    Optional<RejectionFact> returned() {
        return returned;
    }

    @Override
    public Map<Phase, Map<String, RejectionFact>> join(
            Map<Phase, Map<String, RejectionFact>> one, Map<Phase, Map<String, RejectionFact>> other) {
        Map<Phase, Map<String, RejectionFact>> joined = new EnumMap<>(one);
        other.forEach((phase, variables) -> joined.merge(phase, variables, RejectionFlow::joinVariables));
        return joined;
    }

    static Map<String, RejectionFact> joinVariables(Map<String, RejectionFact> one, Map<String, RejectionFact> other) {
        Map<String, RejectionFact> joined = new HashMap<>(one);
        other.forEach((name, fact) -> joined.merge(
                name, fact, (a, b) -> a.carriesResult() == b.carriesResult() ? a.join(b) : a.carriesResult() ? a : b));
        return joined;
    }

    @Override
    public Map<Kind, Map<Phase, Map<String, RejectionFact>>> transfer(
            Node node, Map<Phase, Map<String, RejectionFact>> before) {
        Map<Kind, Map<Phase, Map<String, RejectionFact>>> after = new EnumMap<>(Kind.class);
        before.forEach((phase, variables) -> {
            Budget.spend(30 + variables.size());
            if (phase.compareTo(Phase.NOTICED) < 0) {
                after.merge(
                        Kind.EXCEPTION, Map.of(phase == Phase.BEFORE ? phase : Phase.HANDLED, variables), this::join);
            }
            boolean atOrigin =
                    phase == Phase.BEFORE && spanOf(node).stream().anyMatch(span -> span.contains(rejection.origin));
            for (boolean rejects : atOrigin ? List.of(false, true) : List.of(false)) {
                PathState path =
                        new PathState(rejection, phase, variables, rejects, phase != Phase.BEFORE && isReaction(node));
                for (Kind kind : step(node, path)) {
                    if (!path.ended) {
                        rejection.lostOnSomePath |= ownsResult
                                && path.phase.isUntested()
                                && path.variables.values().stream().noneMatch(RejectionFact::carriesResult);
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
        return instruction instanceof Instruction.Catch handler
                ? Optional.of(handler.clause().span())
                : instruction.code().map(Statement::span);
    }

    private List<Kind> step(Node node, PathState path) {
        Instruction instruction = node.instruction();
        FactEvaluator evaluator = new FactEvaluator(path);
        path.cleansUp = node.isInFinally();
        // No test is needed where the rejected write goes too, or for skipping a loop over the counts.
        if (path.phase.isUntested()
                && (rejection.targets.contains(node)
                        || (instruction instanceof Instruction.EnterLoop enter
                                && !enter.loop().span().contains(rejection.origin)
                                && path.mentionsResult(enter.loop())))) {
            path.advance(Phase.EXCUSED);
        }
        if (instruction instanceof Instruction.Execute execute) {
            checkContinuationAfterCatch(node, execute.statement(), path);
            execute(execute.statement(), path, evaluator);
        } else if (instruction instanceof Instruction.Branch branch) {
            RejectionFact condition = evaluator.evaluate(branch.condition());
            Optional<Boolean> known = path.phase == Phase.NOTICED && condition.dependence() == Dependence.NONE
                    ? rejection.deletedRows.afterRefusal(rejection.origin, branch.condition())
                    : Optional.empty();
            // Looking for the row only rules out the branch for a missing one. It is no reaction to the refusal.
            return known.map(holds -> List.of(holds ? Kind.TRUE : Kind.FALSE))
                    .orElseGet(() -> Decisions.take(node, condition, path));
        } else if (instruction instanceof Instruction.Select select) {
            path.set(SELECTOR, evaluator.evaluate(select.selector()));
        } else if (instruction instanceof Instruction.Match match) {
            match.variable().ifPresent(each -> path.set(each.name(), path.get(SELECTOR)));
            if (match.isTotal()
                    || (match.variable().isPresent() && path.get(SELECTOR).equals(RejectionFact.ZERO_ROWS))) {
                // The pattern only names the value, which its guard may test.
                return List.of(Kind.TRUE);
            }
            return Decisions.take(node, evaluator.matches(path.get(SELECTOR), match.labels()), path);
        } else if (instruction instanceof Instruction.EnterLoop enter
                && enter.loop().over().isPresent()) {
            RejectionFact elements = evaluator.evaluate(enter.loop().over().get());
            if (elements.dependence() != Dependence.NONE && !elements.isCount()) {
                // The number of iterations may itself depend on the write.
                path.use(elements);
                path.advance(Phase.HANDLED);
            }
            if (elements.isResult()) {
                path.advance(Phase.EXCUSED);
            }
            path.set(((Statement.Local) enter.loop().before().get(0)).name(), elements);
        } else if (instruction instanceof Instruction.LoopHead head) {
            return head.loop().over().isPresent() ? List.of(Kind.TRUE, Kind.FALSE) : List.of(Kind.TRUE);
        } else if (instruction instanceof Instruction.LoopEnd end) {
            path.ended = path.phase == Phase.NOTICED && endsExecution(end.loop());
        } else if (instruction instanceof Instruction.Catch handler
                && path.rejects
                && handler.clause().span().equals(rejection.origin)) {
            path.advance(Phase.NOTICED);
            path.set(
                    handler.clause().name(),
                    new RejectionFact(Dependence.CONTROL, RejectionFact.EXCEPTION + rejection.exception));
        } else if (instruction instanceof Instruction.Catch) {
            path.set(CAUGHT, RejectionFact.UNRELATED);
        }
        return List.of(Kind.NORMAL);
    }

    /** After the exception was caught and forgotten, any further statement treats the write as applied. */
    private void checkContinuationAfterCatch(Node node, Statement statement, PathState path) {
        if (rejection.attempt.isEmpty() || path.phase != Phase.NOTICED || path.reacting || node.isInFinally()) {
            return;
        }
        if (statement instanceof Statement.Run run && rejection.calls.checksClaim(run.expression())) {
            return;
        }
        boolean ends = statement instanceof Statement.Throw || givesUp(statement);
        boolean separateExecution = graph.nodes().stream()
                .anyMatch(each -> each.instruction() instanceof Instruction.LoopEnd end
                        && endsExecution(end.loop())
                        && !end.loop().span().contains(statement.span()));
        rejection.continues |= rejection.write().contains(statement.span())
                || !(ends || Decisions.isLoopUpdate(node, statement) || separateExecution || rejection.recorded);
    }

    private boolean endsExecution(Statement.Loop loop) {
        return loop.span().contains(rejection.origin) && rejection.calls.claimsPerIteration(loop.span());
    }

    static boolean givesUp(Statement statement) {
        return statement instanceof Statement.Return result
                && result.value().stream()
                        .allMatch(value -> value instanceof Expression.Value literal
                                && NOTHING_DONE.contains(literal.asWritten()));
    }

    private void execute(Statement statement, PathState path, FactEvaluator evaluator) {
        if (statement instanceof Statement.Local local) {
            Optional<RejectionFact> initial =
                    local.initializer().map(value -> evaluator.evaluateAs(local.type(), value));
            path.set(local.name(), initial.orElse(RejectionFact.UNRELATED));
        } else if (statement instanceof Statement.Run run) {
            RejectionFact value = evaluator.evaluate(run.expression());
            // The syntax tree keeps only the condition of an assert, so the statement starts before its expression.
            if (value.isResult() && run.span().start() < run.expression().span().start()) {
                path.mistaken(Mistake.ASSERTED);
            }
        } else if (statement instanceof Statement.Return result) {
            result.value().ifPresent(value -> {
                RejectionFact fact = evaluator.evaluate(value);
                boolean function = Trees.isFunction(value);
                returns(function && rejection.calls.returnsVoidFunction() ? RejectionFact.UNRELATED : fact, path);
            });
            if (path.phase.isUntested() && ownsResult && givesUp(result) && !path.variables.containsKey(EFFECT)) {
                path.advance(Phase.EXCUSED);
            }
        } else if (statement instanceof Statement.Yield result) {
            returns(evaluator.evaluate(result.value()), path);
        } else if (statement instanceof Statement.Declare declare) {
            evaluator.localClass(declare.type());
        } else if (statement instanceof Statement.Throw thrown) {
            boolean used = rejection.usedOnSomePath;
            String value = evaluator.evaluate(thrown.value()).constant();
            // Quoting the count in a message does not test it.
            rejection.usedOnSomePath = used;
            if (path.reacting) {
                String type = thrown.value() instanceof Expression.New created
                        ? Names.simple(created.type())
                        : value.replace(RejectionFact.EXCEPTION, "");
                rejection.thrown.add(new Rejection.Thrown(statement.span(), type));
            }
        }
    }

    private void returns(RejectionFact value, PathState path) {
        if (!path.ended
                && (value.dependence() != Dependence.NONE
                        || (value.carriesResult() && rejection.calls.hasCallers())
                        || path.reacting)) {
            // A total of counts that were each tested hides no rejection.
            boolean tested = value.equals(RejectionFact.SUM) && path.phase.compareTo(Phase.EXCUSED) > 0;
            RejectionFact result =
                    tested ? RejectionFact.OPAQUE : value.carriesResult() ? value : value.atLeast(Dependence.DATA);
            path.set(RESULT, result);
            path.advance(nested ? path.phase : Phase.EXCUSED);
            returned = Optional.of(returned.map(result::join).orElse(result));
        }
    }
}
