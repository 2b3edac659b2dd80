package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.models.effects.SentRequests;
import dev.fencing.java.flow.models.jdk.WrapperArguments;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.heuristics.MessageNames;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Value;
import java.util.List;
import java.util.Optional;

/** Evaluates constructor calls. */
record ConstructorCalls(MethodState body, ExpressionEvaluator evaluator) {

    Value read(Expression.New made) {
        made.outer().ifPresent(evaluator::read);
        String created = body.qualified(made.type());
        List<Operation> operations = body.callees().operations(made);
        Optional<Value> modelled = evaluator.firstModel(model -> model.onNew(made, created, operations));
        if (modelled.isPresent()) {
            return modelled.get();
        }
        Optional<Callee> constructor = body.callees().of(made);
        if (operations.stream().anyMatch(each -> SentRequests.isOne(each, made.arguments()))) {
            body.effects().add(made.span());
        }
        boolean free =
                body.module().isThrown(created) || operations.stream().anyMatch(Operation.Logs.class::isInstance);
        ArgumentEvaluator arguments = new ArgumentEvaluator(body, evaluator);
        List<String> names = new TrackedBeans(body, evaluator).parameterNames(made, constructor);
        WrapperArguments passed = new WrapperArguments(body, evaluator, made.arguments());
        List<Value> values = passed.values();
        for (int i = 0; i < made.arguments().size(); i++) {
            Expression argument = made.arguments().get(i);

            int before = body.uses().size();
            if (free) {
                Value value = evaluator.read(argument);
                passed.add(value, body.uses().size());
            } else {

                boolean message =
                        MessageNames.isOne(made.type()) || (i < names.size() && MessageNames.isOne(names.get(i)));
                Value value = arguments.read(
                        argument, new ArgumentEvaluator.ParameterUse(false, false, message), Optional.empty());
                passed.add(value, before);
            }
        }
        passed.bind(constructor);

        constructor.ifPresent(known -> arguments.passed(known, made.type(), made.arguments(), values));
        made.body().ifPresent(type -> evaluator.closures().inner(type, Optional.empty()));
        if (Names.isToken(created)) {
            token(made, values);
            return Value.claim();
        }
        Value object = new TrackedBeans(body, evaluator)
                .made(made, constructor, values)
                .orElseGet(() -> evaluator.opaque(made));
        evaluator.origins().ofNew(made, constructor, values, object);
        for (int i = 0; i < values.size() && !free; i++) {
            if (!new Escapes(body).isClosure(made.arguments().get(i))) {
                values.get(i).share();
            }
        }
        return object;
    }

    /** The last argument of a token's constructor must be the claim's epoch. */
    private void token(Expression.New made, List<Value> values) {
        if (!values.isEmpty()) {
            int last = values.size() - 1;
            Span at = made.arguments().get(last).span();
            body.passEpoch(made.type(), at, values.get(last).origin(evaluator.written(at)));
        }
    }
}
