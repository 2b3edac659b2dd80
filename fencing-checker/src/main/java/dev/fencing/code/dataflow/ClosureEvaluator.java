package dev.fencing.code.dataflow;

import dev.fencing.code.cfg.ControlFlowGraph;
import dev.fencing.code.resolve.Methods;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.spi.Closures;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.types.LambdaParameters;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.Lattice;
import dev.fencing.code.value.Value;
import dev.fencing.code.value.Variable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Evaluates lambdas and local classes within their enclosing method. */
final class ClosureEvaluator implements Closures {

    private static final Set<String> NUMBERS = Set.of("int", "java.lang.Integer", "long", "java.lang.Long");

    private final MethodState body;
    private final ExpressionEvaluator evaluator;
    private final BodyEvaluator code;
    private final Set<Variable> reassigned = new HashSet<>();
    private final Map<Variable, Expression> closures = new HashMap<>();

    ClosureEvaluator(MethodState body, ExpressionEvaluator evaluator, BodyEvaluator code) {
        this.body = body;
        this.evaluator = evaluator;
        this.code = code;
    }

    @Override
    public Value lambda(Expression.Lambda lambda, Optional<Value> first) {
        return evaluate(lambda, first, ControlFlowGraph.repeating(lambda.body()));
    }

    @Override
    public Value once(Expression.Lambda lambda, Optional<Value> first) {
        return evaluate(lambda, first, ControlFlowGraph.of(lambda.body()));
    }

    /** Notes that a variable holds a closure. */
    void remember(Variable variable, Expression value) {
        if (closures.containsKey(variable)) {
            reassigned.add(variable);
        }
        if (value instanceof Expression.Lambda
                || (value instanceof Expression.New created && created.body().isPresent())) {
            closures.put(variable, value);
        }
    }

    /** A closure may run wherever its variable is used, and sees the builders it has captured as they are then. */
    void used(Variable variable) {
        Expression closure = closures.remove(variable);
        if (closure == null) {
            return;
        }
        boolean capturesMutable = Trees.find(closure, Expression.Name.class)
                .flatMap(name -> body.variables().find(name).stream())
                .anyMatch(captured -> !captured.value().cells().isEmpty()
                        || captured.value() instanceof Value.Named
                        || closures.containsKey(captured));
        if (capturesMutable && body.budget().allowsPass()) {
            evaluator.read(closure);
        }
        closures.put(variable, closure);
    }

    private Value evaluate(Expression.Lambda lambda, Optional<Value> first, ControlFlowGraph graph) {
        int firstUse = body.uses().size();
        Optional<Callee> implemented = new LambdaParameters(body.types()).implemented(lambda);
        body.variables().open();
        for (int i = 0; i < lambda.parameters().size(); i++) {
            Parameter parameter = lambda.parameters().get(i);
            Value declared = passed(parameter, isEpoch(implemented, i));
            code.declare(parameter, i == 0 ? first.orElse(declared) : declared).read();
        }
        new ClaimLoops(body).check(lambda.parameters(), lambda.body(), lambda.span());
        Value result = Lattice.joinAll(code.solve(graph, false), lambda.span());
        code.close();
        implemented.ifPresent(method -> body.permit(firstUse, method));
        return result;
    }

    @Override
    public void inner(TypeDeclaration type, Optional<Value> first) {
        body.variables().open();

        for (Field field : type.fields()) {
            Value value = field.initializer().map(evaluator::read).orElse(Value.other(field.name()));
            code.declare(field, value);
        }
        type.initializers().forEach(block -> code.solve(ControlFlowGraph.of(block), false));
        for (Method method : type.methods()) {
            Optional<Callee> declared = declared(type, method);
            int before = body.uses().size();
            List<Value> values = new ArrayList<>();
            for (Parameter parameter : method.parameters()) {
                boolean statement = parameter.type().endsWith("Statement") && first.isPresent();
                boolean epoch = isEpoch(declared, values.size());
                values.add(statement ? first.get() : passed(parameter, epoch));
            }
            if (first.isPresent()) {
                code.invoke(method, values, false);
            } else {
                body.memory().optionally(() -> code.invoke(method, values, false));
            }
            body.permit(before, body.module().methods().callee(new ProgramIndex.Known(body.file(), type), method));
            declared.ifPresent(each -> body.permit(before, each));
        }
        type.types().forEach(inside -> inner(inside, Optional.empty()));
        code.close();
    }

    /** Returns the method that a method of a local class overrides. */
    private Optional<Callee> declared(TypeDeclaration type, Method method) {
        return Methods.first(type.supertypes().stream()
                .flatMap(written -> body
                        .module()
                        .methods()
                        .method(
                                body.qualified(written.name()),
                                method.name(),
                                method.parameters().size())
                        .stream())
                .toList());
    }

    private static boolean isEpoch(Optional<Callee> declared, int parameter) {
        return declared.filter(method -> method.epochs().contains(parameter)).isPresent();
    }

    /** Returns the value of a callback parameter. An unannotated number is not the epoch. */
    private Value passed(Parameter parameter, boolean epoch) {
        String type =
                body.types().of(body.types().syntax().declaredBy(parameter)).orElse("");
        if (epoch || body.names().has(parameter.annotations(), "FencingEpoch")) {
            return Value.claim();
        }
        return NUMBERS.contains(type) ? Value.other(parameter.name()) : Value.unknown();
    }

    @Override
    public Value bind(Expression.Lambda lambda, Value.Prepared statement) {
        Value result = once(lambda, Optional.of(statement));
        statement.uses().forEach(use -> use.positions().complete());
        return result;
    }

    @Override
    public Expression resolve(Expression expression) {
        return body.variables()
                .find(expression)
                .filter(each -> !reassigned.contains(each))
                .map(closures::get)
                .orElse(expression);
    }

    @Override
    public Value reference(Expression.Reference reference, Optional<Value> first) {
        return new MethodReferences(body, evaluator).read(reference, first);
    }
}
