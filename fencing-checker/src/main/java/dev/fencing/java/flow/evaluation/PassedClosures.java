package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Mutable;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Follows lambdas and method references into and out of helpers. Each has been evaluated where it is written, so a call
 * evaluates it again only if that can differ: it takes or returns a tracked object, or one that it captured has
 * changed.
 */
record PassedClosures(MethodState body, ExpressionEvaluator evaluator) {

    /** The variables of a closure by their declaration, and the contents of the cells that they reach. */
    private record Captured(IdentityHashMap<Object, Value> variables, Map<Variable, Value> cells) {
        // An untouched cell holds the same instance.
        @SuppressWarnings("ReferenceEquality")
        boolean hasChanged() {
            return cells.entrySet().stream().anyMatch(each -> each.getKey().value() != each.getValue());
        }
    }

    /** Returns what a helper receives or returns for an expression that was evaluated to {@code result}. */
    Value asValue(Expression expression, Value result) {
        if (body.variables().valueOf(expression) instanceof Value.Closure received) {
            return received;
        }
        Expression closure = evaluator.closures().resolve(expression);
        // A supplier of the epoch or of a string is modelled by its result.
        if (!Trees.isFunction(closure)
                || result.isClaim()
                || (result instanceof Value.Row row
                        && Value.DeclaredText.anyOf(row.elements()).isPresent())) {
            return result;
        }
        Captured captured = capture(closure);
        boolean returnsRow = Sequences.isRow(result);
        return new Value.Closure((arguments, once) -> run(closure, captured, returnsRow, arguments, once));
    }

    /** Evaluates a call of the closure's abstract method. SQL that passes through it is not followed. */
    Optional<Value> invoke(Expression.Call call, Value.Closure closure, List<Value> arguments) {
        boolean runs = body.callees().hasSource(call)
                ? body.callees().of(call).flatMap(body.methods()::withBody).isEmpty()
                : call.name().matches("apply.*|accept|get|call|run|setValues");
        if (!runs
                || !arguments.stream()
                        .allMatch(each -> each instanceof Value.Plain
                                || each instanceof Value.Prepared
                                || (each instanceof Value.Wrapped && isWrapperHelper())
                                || Sequences.isRow(each))) {
            closure.repeatedly(Optional.empty());
            return Optional.empty();
        }
        for (Value argument : arguments) {
            if (argument instanceof Value.Wrapped wrapped) {
                wrapped.wrapper().passHelper();
            }
        }
        return Optional.of(closure.once(arguments)).filter(result -> Sequences.isRow(result) || hasObject(arguments));
    }

    private boolean isWrapperHelper() {
        return body.place()
                .member()
                .filter(each -> WrapperHelpers.isFollowed(body, each))
                .isPresent();
    }

    private Captured capture(Expression closure) {
        Captured captured = new Captured(new IdentityHashMap<>(), new HashMap<>());
        Trees.find(closure, Expression.Name.class)
                .forEach(name -> body.variables().find(name).ifPresent(variable -> {
                    captured.variables()
                            .put(body.syntax().variable(name).orElseThrow().declaration(), variable.value());
                    Mutable.in(variable.value()).stream()
                            .filter(Variable.class::isInstance)
                            .map(Variable.class::cast)
                            .forEach(cell -> captured.cells().put(cell, cell.value()));
                }));
        return captured;
    }

    private Value run(Expression closure, Captured captured, boolean returnsRow, List<Value> arguments, boolean once) {
        if (!(returnsRow || hasObject(arguments) || captured.hasChanged())) {
            return Value.unknown();
        }
        // The method that wrote the closure may have returned.
        body.variables().open();
        captured.variables().forEach((declaration, value) -> {
            if (body.variables().declaredBy(declaration).isEmpty()) {
                evaluator.code().declare(declaration, value).read();
            }
        });
        Optional<Value> first = arguments.stream().findFirst();
        Value result;
        if (closure instanceof Expression.Lambda lambda) {
            result = once
                    ? evaluator.closures().once(lambda, arguments)
                    : evaluator.closures().lambda(lambda, first);
        } else {
            arguments.stream().skip(1).forEach(Value::escape);
            result = evaluator.closures().reference((Expression.Reference) closure, first);
        }
        evaluator.code().close();
        return result instanceof Value.Text ? Mutable.replace(result, Value.unknown()) : result;
    }

    private static boolean hasObject(List<Value> arguments) {
        return arguments.stream().anyMatch(each -> !Mutable.in(each).isEmpty());
    }
}
