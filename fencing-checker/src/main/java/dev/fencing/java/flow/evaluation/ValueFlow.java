package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.models.jdk.StringListModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.heuristics.MessageLists;
import dev.fencing.java.program.heuristics.MessageNames;
import dev.fencing.java.syntax.cfg.DataflowAnalysis;
import dev.fencing.java.syntax.cfg.Edge.Kind;
import dev.fencing.java.syntax.cfg.Instruction;
import dev.fencing.java.syntax.cfg.Node;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Lattice;
import dev.fencing.java.values.Memory;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Store;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import dev.fencing.java.values.Widening;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The transfer function of the value analysis, which tracks SQL strings, statements and epoch origins. */
final class ValueFlow implements DataflowAnalysis<Store> {

    private final MethodState body;
    private final ExpressionEvaluator evaluator;
    private final boolean outermost;
    private final List<Value> results = new ArrayList<>();
    private final List<Store> exits = new ArrayList<>();
    private final IdentityHashMap<Node, Widening> loops = new IdentityHashMap<>();
    private final IdentityHashMap<Statement, Value> iterables = new IdentityHashMap<>();

    /** The remaining elements of loops that are evaluated iteration by iteration. */
    private final IdentityHashMap<Statement, Deque<Value>> unrolled = new IdentityHashMap<>();

    ValueFlow(MethodState body, ExpressionEvaluator evaluator, boolean outermost) {
        this.body = body;
        this.evaluator = evaluator;
        this.outermost = outermost;
    }

    /** Adds the objects that a repeated callback creates and returns, which the store at its loop head lacks. */
    Store withResults(Store exit) {
        return exits.stream().reduce(Store::join).map(exit::withNew).orElse(exit);
    }

    List<Value> results() {
        return results.stream().map(Value::current).toList();
    }

    @Override
    public Store join(Store one, Store other) {
        return one.join(other);
    }

    @Override
    public boolean restartsLoops() {
        return true;
    }

    @Override
    public Optional<Store> widen(Node head, Store previous, Store afterIteration) {
        if (head.instruction() instanceof Instruction.LoopHead start && unrolled.containsKey(start.loop())) {
            return Optional.of(afterIteration);
        }
        return Objects.requireNonNull(loops.get(head)).next(previous, afterIteration);
    }

    @Override
    public void enterLoop(Node head) {
        loops.put(head, new Widening(body.memory()));
    }

    @Override
    public Map<Kind, Store> transfer(Node node, Store before) {
        Budget.spend(10);
        Memory memory = body.memory();
        memory.restore(before);

        Map<Kind, Store> after = new EnumMap<>(Kind.class);
        Runnable step = () -> step(node.instruction()).forEach(kind -> after.put(kind, memory.store()));
        if (node.successor(Kind.EXCEPTION).isPresent()) {
            after.put(Kind.EXCEPTION, memory.observe(step));
        } else {
            step.run();
        }
        return after;
    }

    private List<Kind> step(Instruction instruction) {
        if (instruction instanceof Instruction.Execute execute) {
            execute(execute.statement());
        } else if (instruction instanceof Instruction.Branch branch) {
            evaluator.read(branch.condition());
            Optional<Boolean> known = new OperatorEvaluator(body, evaluator).truth(branch.condition());
            if (known.isPresent()) {
                return List.of(known.get() ? Kind.TRUE : Kind.FALSE);
            }
            return unrolled.containsKey(branch.owner()) ? List.of(Kind.TRUE) : List.of(Kind.TRUE, Kind.FALSE);
        } else if (instruction instanceof Instruction.Select select) {
            // A pattern binds the selector to a variable that is not followed.
            evaluator.read(select.selector()).share();
        } else if (instruction instanceof Instruction.Match match) {
            match.labels().forEach(evaluator::read);
            return List.of(Kind.TRUE, Kind.FALSE);
        } else if (instruction instanceof Instruction.EnterLoop enter) {
            enter(enter.loop());
        } else if (instruction instanceof Instruction.LoopHead head) {
            return iterate(head.loop());
        } else if (instruction instanceof Instruction.Catch handler) {
            Statement.Catch clause = handler.clause();
            evaluator.code().declare(clause, Value.other(clause.name()));
        }
        return List.of(Kind.NORMAL);
    }

    private void execute(Statement statement) {
        if (statement instanceof Statement.Local local) {
            local(local);
        } else if (statement instanceof Statement.Run run
                && run.span().start() < run.expression().span().start()
                && body.file().text().startsWith("assert", run.span().start())) {
            body.memory().optionally(() -> evaluator.read(run.expression()));
        } else if (statement instanceof Statement.Run run) {
            Value value = evaluator.read(run.expression());
            if (!(run.expression() instanceof Expression.Assignment) && !isBuilding(run.expression(), value)) {
                evaluator.consume(value, run.span(), false);
            }
        } else if (statement instanceof Statement.Return returned) {
            returned.value().ifPresent(this::returns);
        } else if (statement instanceof Statement.Yield yielded) {
            results.add(evaluator.read(yielded.value()));
        } else if (statement instanceof Statement.Throw thrown) {
            evaluator.read(thrown.value());
        } else if (statement instanceof Statement.Declare declare) {
            evaluator.closures().inner(declare.type(), Optional.empty());
        }
    }

    /** Whether a statement continues a builder in a variable, which is checked when it escapes. */
    private boolean isBuilding(Expression expression, Value value) {
        if (value instanceof Value.Wrapped) {
            return true;
        }
        if (value instanceof Value.Building) {
            return body.variables()
                    .find(Trees.root(expression))
                    .filter(variable -> variable.value() instanceof Value.Building)
                    .isPresent();
        }
        return !value.cells().isEmpty();
    }

    private void local(Statement.Local local) {

        if (local.initializer().isEmpty()) {
            evaluator.code().declare(local);
            return;
        }
        Expression initializer = local.initializer().get();
        Value value = evaluator.model(StringListModel.class).begun(local).orElseGet(() -> evaluator.read(initializer));
        Variable variable = evaluator.code().declare(local, value);
        evaluator.closures().remember(variable, initializer);
        if (!(value instanceof Value.Text) && MessageNames.isOne(local.name())) {
            MessageLists.markMessage(value, body.uses());
        }
    }

    private void returns(Expression expression) {
        Optional<Method> method = body.place().method();
        Value result = evaluator.read(expression);
        results.add(
                outermost && body.isInlined()
                        ? new PassedClosures(body, evaluator).asValue(expression, result)
                        : result);
        if (!result.cells().isEmpty() || result instanceof Value.Row) {
            exits.add(body.memory().store());
        }
        method.ifPresent(claim -> new ClaimCalls(body, evaluator).checkResult(claim, expression));
        int first = body.uses().size();
        if (outermost || !(result instanceof Value.Text) || result.cells().isEmpty()) {
            evaluator.consume(
                    result, expression.span(), method.map(Method::name).orElse(""));
        }
        if (outermost) {
            body.usesSince(first).forEach(SqlUse.Trait.RETURNED::mark);
        }
    }

    private void enter(Statement.Loop loop) {
        if (new ReplacementLoops(body).apply(loop)) {
            unrolled.put(loop, new ArrayDeque<>());
            return;
        }
        loop.over()
                .ifPresent(over -> new SetterLoops(body, evaluator)
                        .apply(over, loop.before().get(0), loop.body()));
        loop.over().ifPresent(over -> iterables.put(loop, evaluator.read(over)));
        // Nested unrolled loops would multiply.
        List<Value> elements = unrolled.isEmpty() ? new BindingLoops(body, evaluator).elements(loop) : List.of();
        if (!elements.isEmpty()) {
            unrolled.put(loop, new ArrayDeque<>(elements));
        }
    }

    private List<Kind> iterate(Statement.Loop loop) {
        Deque<Value> remaining = unrolled.get(loop);
        if (remaining != null && remaining.isEmpty()) {
            unrolled.remove(loop);
            return List.of(Kind.FALSE);
        }
        Optional<Value> next = Optional.ofNullable(remaining).map(Deque::pop);
        loop.over().ifPresent(over -> {
            Statement.Local local = (Statement.Local) loop.before().get(0);
            Value element = next.orElseGet(() -> element(iterables.getOrDefault(loop, Value.unknown()), local));
            evaluator.code().declare(local, element).read();
        });
        new ClaimLoops(body).check(loop.over().isPresent() ? loop.before() : List.of(), loop, loop.span());
        return next.isEmpty() && loop.over().isPresent() ? List.of(Kind.TRUE, Kind.FALSE) : List.of(Kind.TRUE);
    }

    private static Value element(Value iterable, Statement.Local local) {
        if (iterable instanceof Value.Row row && !row.elements().isEmpty()) {
            return Lattice.joinAll(row.elements(), local.span());
        }
        if (iterable instanceof Value.StringList list) {
            return StringListModel.element(list).orElse(Value.other(local.name()));
        }
        Provenance origin = Sequences.of(iterable).any();
        return Sequences.element(iterable, local.span())
                .orElse(
                        origin instanceof Provenance.Other && !origin.isForeign()
                                ? Value.other(local.name())
                                : new Value.Plain(origin));
    }
}
