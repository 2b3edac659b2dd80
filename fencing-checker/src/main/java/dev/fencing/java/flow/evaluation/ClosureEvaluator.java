package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.models.spi.Closures;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.heuristics.SqlValues;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.LambdaParameters;
import dev.fencing.java.syntax.cfg.ControlFlowGraph;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.syntax.tree.WrittenType;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Lattice;
import dev.fencing.java.values.Mutable;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import dev.fencing.java.values.strings.Expansion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Evaluates lambdas and local classes within their enclosing method. */
final class ClosureEvaluator implements Closures {

    private static final Set<String> NUMBERS = Set.of("int", "java.lang.Integer", "long", "java.lang.Long");

    private final MethodState body;
    private final ExpressionEvaluator evaluator;
    private final BodyEvaluator code;
    private final Map<Variable, Expression> closures = new HashMap<>();

    ClosureEvaluator(MethodState body, ExpressionEvaluator evaluator, BodyEvaluator code) {
        this.body = body;
        this.evaluator = evaluator;
        this.code = code;
    }

    @Override
    public Value lambda(Expression.Lambda lambda, Optional<Value> first) {
        Value result = new Escapes(body)
                .closure(
                        lambda,
                        () -> evaluate(lambda, first.stream().toList(), ControlFlowGraph.repeating(lambda.body())));
        // Whoever calls the lambda receives the captured object.
        if (!Mutable.in(result).isEmpty() && !isDiscarded(lambda)) {
            body.variables()
                    .usedIn(lambda)
                    .map(Variable::value)
                    .filter(each -> Mutable.overlap(each, result))
                    .forEach(Value::share);
        }
        return evaluator.origins().remember(lambda, result.current());
    }

    @Override
    public Value once(Expression.Lambda lambda, List<Value> arguments) {
        return evaluator.origins().remember(lambda, evaluate(lambda, arguments, ControlFlowGraph.of(lambda.body())));
    }

    /** Notes that a variable holds a closure. */
    void remember(Variable variable, Expression value) {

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
        boolean capturesMutable = body.variables()
                .usedIn(closure)
                .anyMatch(each -> closures.containsKey(each)
                        || !(each.value() instanceof Value.Prepared
                                || Mutable.in(each.value()).isEmpty()));
        if (capturesMutable) {
            evaluator.read(closure);
        }
        closures.put(variable, closure);
    }

    private boolean isDiscarded(Expression.Lambda lambda) {
        LambdaParameters types = new LambdaParameters(body.types());
        return lambda.givesNothing().orElse(false)
                || Callbacks.returnsNothing(types.target(lambda).name())
                || types.implemented(lambda).filter(Callee::isVoid).isPresent()
                || body.syntax()
                        .consumer(lambda)
                        .filter(call -> Callbacks.flow(call.name()) == Callbacks.Flow.CONSUME
                                || Callbacks.flow(call.name()) == Callbacks.Flow.PEEK
                                || !(body.syntax().isUsed(call)
                                        || body.callees().hasSource(call)
                                        || Containers.mutates(call.name())))
                        .isPresent();
    }

    private Value evaluate(Expression.Lambda lambda, List<Value> arguments, ControlFlowGraph graph) {
        int firstUse = body.uses().size();
        Optional<Callee> implemented = new LambdaParameters(body.types()).implemented(lambda);
        body.variables().open();
        for (int i = 0; i < lambda.parameters().size(); i++) {
            Parameter parameter = lambda.parameters().get(i);
            Value value = i < arguments.size() && !isEpoch(implemented, i)
                    ? arguments.get(i)
                    : passed(parameter, isEpoch(implemented, i) || isCheckedAtCalls(lambda, parameter), false);
            code.declare(parameter, value).read();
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
            // Its methods are evaluated once and in source order, but may run in any order.
            code.declare(
                    field,
                    body.syntax().isReassigned(field) ? Lattice.join(value, Value.unknown(), field.span()) : value);
        }
        type.initializers().forEach(block -> code.solve(ControlFlowGraph.of(block), false));
        for (Method method : type.methods()) {
            Optional<Callee> declared = declared(type, method);
            int before = body.uses().size();
            List<Value> values = new ArrayList<>();
            for (Parameter parameter : method.parameters()) {
                boolean statement = parameter.type().endsWith("Statement") && first.isPresent();
                boolean epoch = isEpoch(declared, values.size());
                boolean hasKnownCalls =
                        declared.flatMap(body.methods()::declaration).isPresent();
                values.add(statement ? first.get() : passed(parameter, epoch, hasKnownCalls));
            }
            if (first.isPresent()) {
                code.invoke(method, values, false);
            } else {
                body.memory()
                        .optionally(() -> new Escapes(body)
                                        .closure(
                                                body.syntax().container(type).orElse(type),
                                                () -> code.invoke(method, values, false))
                                        .stream()
                                        .filter(result -> !result.cells().isEmpty())
                                        .forEach(Value::share));
            }
            body.permit(before, body.methods().callee(new ProgramIndex.Known(body.file(), type), method));
            declared.ifPresent(each -> body.permit(before, each));
        }
        type.types().forEach(inside -> inner(inside, Optional.empty()));
        code.close();
    }

    /** Returns the method that a method of a local class overrides. */
    private Optional<Callee> declared(TypeDeclaration type, Method method) {
        // The body of an enum constant names no supertype.
        Stream<String> parents = body.syntax().container(type).orElse(null) instanceof Expression.New made
                ? Stream.of(made.type())
                : type.supertypes().stream().map(WrittenType::name);
        MethodLookup methods = body.methods();
        int count = method.parameters().size();
        return MethodLookup.first(
                parents.flatMap(each -> methods.method(body.qualified(each), method.name(), count).stream())
                        .toList());
    }

    private static boolean isEpoch(Optional<Callee> declared, int parameter) {
        return declared.filter(method -> method.epochs().contains(parameter)).isPresent();
    }

    /** Returns the value of a callback parameter. An unannotated number is not the epoch. */
    private Value passed(Parameter parameter, boolean epoch, boolean hasKnownCalls) {
        String type = body.types().of(body.syntax().declaredBy(parameter)).orElse("");
        if (epoch || body.names().has(parameter.annotations(), "FencingEpoch")) {
            if (!epoch && !hasKnownCalls && !Names.isToken(type)) {
                body.problems().add(Problem.hasUncheckedCallers(parameter));
            }
            return Value.claim();
        }
        return NUMBERS.contains(type) ? Value.other(parameter.name()) : Value.unknown();
    }

    @Override
    public Value bind(Expression.Lambda lambda, Value.Prepared statement) {
        Value result = once(lambda, List.of(statement));
        statement.uses().forEach(use -> use.complete());
        return result;
    }

    @Override
    public Expression resolve(Expression expression) {
        return body.variables()
                .find(expression)
                .filter(each -> !body.syntax().isReassigned(expression))
                .map(closures::get)
                .orElse(expression);
    }

    @Override
    public Value reference(Expression.Reference reference, Optional<Value> first) {
        return new MethodReferences(body, evaluator).read(reference, first);
    }

    /**
     * Evaluates a call of a lambda in a local variable. Constant SQL that it returns is checked where that is written.
     */
    Optional<Value> invoke(Expression.Call call, List<Value> arguments) {
        if (!(call.receiver().map(this::resolve).orElse(null) instanceof Expression.Lambda lambda)
                || arguments.isEmpty()
                || !isInvocation(call)) {
            return Optional.empty();
        }
        Value result = once(
                lambda,
                arguments.stream()
                        .map(each -> each instanceof Value.Text && each.cells().isEmpty() ? Value.unknown() : each)
                        .toList());
        // SQL that passes through the lambda is not followed, so the call must count as unknown code.
        if (arguments.stream().anyMatch(each -> each.cells().isEmpty() && SqlValues.isWhole(each))
                || (result instanceof Value.Text sql
                        && Expansion.only(sql.text()).isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(
                result instanceof Value.Text text && text.cells().isEmpty()
                        ? new Value.DeclaredText(text.text())
                        : result);
    }

    /**
     * Whether a parameter may be an epoch and belongs to a lambda that {@link #invoke} evaluates at each of its uses.
     */
    private boolean isCheckedAtCalls(Expression.Lambda lambda, Parameter parameter) {
        BodySyntax syntax = body.syntax();
        return syntax.initialized(lambda)
                        .map(syntax::uses)
                        .filter(uses -> !uses.isEmpty()
                                && uses.stream()
                                        .allMatch(use -> syntax.calledOn(use)
                                                .filter(this::isInvocation)
                                                .isPresent()))
                        .isPresent()
                && body.types()
                        .of(syntax.declaredBy(parameter))
                        .filter(NUMBERS::contains)
                        .isPresent();
    }

    private boolean isInvocation(Expression.Call call) {
        return call.name().matches("apply.*|accept|test")
                && !body.syntax().isReference(call)
                && !body.callees().hasSource(call);
    }
}
