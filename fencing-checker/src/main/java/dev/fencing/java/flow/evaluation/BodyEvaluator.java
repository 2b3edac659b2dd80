package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.cfg.ControlFlowGraph;
import dev.fencing.java.syntax.cfg.Solver;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.values.Lattice;
import dev.fencing.java.values.Store;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Evaluates method bodies, initializers and switch expressions by solving their control-flow graphs. */
public record BodyEvaluator(MethodState body, ExpressionEvaluator evaluator) {

    /** Evaluates the method that the body belongs to, and returns the values of its return statements. */
    public List<Value> method(Method method, List<Value> arguments) {
        method.body().ifPresent(body.code()::add);
        List<Value> results = invoke(method, arguments, true);
        evaluator.assignedFields().end();
        new WrapperHelpers(body.module()).complete(body);
        return results;
    }

    public void initializer(Statement.Block block) {
        body.code().add(block);
        solve(ControlFlowGraph.of(block), false);
        evaluator.assignedFields().end();
    }

    List<Value> invoke(Method method, List<Value> arguments, boolean outermost) {
        body.variables().open();
        List<Variable> parameters = new ArrayList<>();
        for (Parameter parameter : method.parameters()) {
            parameters.add(declare(parameter, arguments.get(parameters.size())));
        }
        parameters.forEach(Variable::read);
        List<Value> results = method.body()
                .map(block -> solve(ControlFlowGraph.of(block), outermost))
                .orElse(List.of());
        // The caller may execute a statement that was built in its builder.
        parameters.stream()
                .filter(each -> each.value() instanceof Value.Clauses)
                .forEach(each -> evaluator.consume(each.value(), each.declared(), false));
        close();
        return results;
    }

    /** Continues with the store at the graph's exit, and returns the values that it returns or yields. */
    List<Value> solve(ControlFlowGraph graph, boolean outermost) {
        body.variables().open();
        ValueFlow flow = new ValueFlow(body, evaluator, outermost);
        Budget.spend(graph.nodes().size());
        Store entry = body.memory().store();
        body.memory().restore(flow.withResults(Solver.solve(graph, entry, flow).orElse(entry)));
        close();
        return flow.results();
    }

    Value switched(Expression.Switch choice) {
        return Lattice.joinAll(solve(ControlFlowGraph.of(choice), false), choice.span());
    }

    /** Creates the variable that a node declares, without a value. */
    Variable declare(Object declaration) {
        LocalVariable local = body.syntax().declaredBy(declaration);
        return body.variables()
                .declare(declaration, local.name(), body.types().of(local).orElse(""), local.span());
    }

    Variable declare(Object declaration, Value value) {
        Variable variable = declare(declaration);
        variable.set(Names.isToken(variable.type()) ? Value.claim() : evaluator.kept(value, variable));
        return variable;
    }

    /** Declares the variables of a pattern. A record component has the origin of its accessor. */
    void match(Expression.TypePattern pattern, Value value) {
        String type = body.qualified(pattern.type().name());
        if (!pattern.name().isEmpty()) {
            declare(pattern, value).read();
        }
        List<Field> fields = body.module().signature(type).stream()
                .flatMap(known -> known.type().fields().stream())
                .filter(field -> field.initializer().isEmpty())
                .toList();
        for (int i = 0; i < pattern.components().size(); i++) {
            if (pattern.components().get(i) instanceof Expression.TypePattern component) {
                Optional<Provenance> origin = i < fields.size()
                        ? evaluator.property(type, fields.get(i).name(), component.name())
                        : Optional.empty();
                match(
                        component,
                        new Value.Plain(evaluator
                                .objects()
                                .foreign(value)
                                .or(() -> origin)
                                .orElseGet(Provenance.Unknown::new)));
            }
        }
    }

    /** Ends a frame. SQL in a variable that was never read is checked at its declaration. */
    void close() {
        body.variables().close(variable -> {
            if (!variable.isRead()) {
                evaluator.consume(variable.value(), variable.declared(), variable.name());
            }
        });
    }
}
