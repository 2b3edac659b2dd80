package dev.fencing.java.syntax.cfg;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the expressions of a body that are computed from given variables or calls. The state is the tainted variables.
 */
public final class Taint implements DataflowAnalysis<Set<String>> {

    private record LambdaEntry(Span lambda, Set<String> tainted) {}

    private final Set<Span> tainted;
    private final Set<LambdaEntry> solved = new HashSet<>();

    private final Set<Span> clean;

    public Taint(Statement body, Set<String> variables, Set<Span> calls) {
        this(body, variables, calls, Set.of());
    }

    /** The values of the expressions at {@code clean} are not tainted, whatever they contain. */
    public Taint(Statement body, Set<String> variables, Set<Span> calls, Set<Span> clean) {
        this.clean = clean;
        this.tainted = new HashSet<>(calls);
        Solver.solve(ControlFlowGraph.of(body), variables, this);
    }

    /** Whether the code contains a tainted expression. */
    public boolean reaches(Span code) {
        return tainted.stream()
                .anyMatch(each -> code.contains(each)
                        && clean.stream().noneMatch(outer -> code.contains(outer) && outer.contains(each)));
    }

    @Override
    public Set<String> join(Set<String> one, Set<String> other) {
        return Stream.concat(one.stream(), other.stream()).collect(Collectors.toSet());
    }

    @Override
    public Map<Edge.Kind, Set<String>> transfer(Node node, Set<String> before) {
        Budget.spend(30 + before.size() + tainted.size());
        Set<String> after = new HashSet<>(before);
        node.instruction().code().ifPresent(code -> mark(code, before));
        if (node.instruction() instanceof Instruction.EnterLoop enter
                && enter.loop().over().isPresent()) {

            assign(
                    ((Statement.Local) enter.loop().before().get(0)).name(),
                    enter.loop().over().get(),
                    after);
        } else if (node.instruction() instanceof Instruction.Match match) {
            match.variable().ifPresent(each -> assign(each.name(), match.selector(), after));
        } else if (node.instruction() instanceof Instruction.Execute execute) {

            if (execute.statement() instanceof Statement.Local local) {
                local.initializer().ifPresent(value -> assign(local.name(), value, after));
            } else if (execute.statement() instanceof Statement.Run run
                    && run.expression() instanceof Expression.Assignment assignment
                    && assignment.target() instanceof Expression.Name name) {
                assign(name.name(), assignment.operator().equals("=") ? assignment.value() : assignment, after);
            }
        }
        return DataflowAnalysis.onEveryEdge(after, join(before, after));
    }

    private void mark(Object code, Set<String> variables) {
        Trees.find(code, Expression.Name.class)
                .filter(name -> variables.contains(name.name()))
                .forEach(name -> tainted.add(name.span()));
        // A callback on a tainted optional or stream receives tainted elements.
        Set<Span> callbacks = Trees.find(code, Expression.Call.class)
                .filter(call -> call.receiver()
                        .map(Expression::span)
                        .filter(this::reaches)
                        .isPresent())
                .flatMap(call -> call.arguments().stream())
                .map(Expression::span)
                .collect(Collectors.toSet());
        Trees.find(code, Expression.Lambda.class).forEach(lambda -> {
            Set<String> entry = new HashSet<>(variables);
            if (callbacks.contains(lambda.span())) {
                lambda.parameters().forEach(parameter -> entry.add(parameter.name()));
            }
            if (solved.add(new LambdaEntry(lambda.span(), entry))) {
                Solver.solve(ControlFlowGraph.of(lambda.body()), entry, this);
            }
        });
    }

    private void assign(String variable, Expression value, Set<String> variables) {
        if (reaches(value.span())) {
            variables.add(variable);
        } else {
            variables.remove(variable);
        }
    }
}
