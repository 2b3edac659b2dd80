package dev.fencing.code.dataflow;

import dev.fencing.code.library.Containers;
import dev.fencing.code.library.Operation;
import dev.fencing.code.models.jdbc.StatementModel;
import dev.fencing.code.models.jdk.ValueListModel;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.state.CallSite;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Facts;
import dev.fencing.code.types.LambdaParameters;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.Sequences;
import dev.fencing.code.value.Value;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.text.TextExpression;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Evaluates a method reference as a call on each element. */
record MethodReferences(MethodState body, ExpressionEvaluator evaluator) {

    Value read(Expression.Reference reference, Optional<Value> first) {

        Value target = evaluator.read(reference.target());
        Optional<String> owner = body.types().ofReceiver(reference.target());
        Optional<Callee> referenced = body.callees().of(reference);
        referenced.ifPresent(callee -> passEpochs(reference, callee, first));
        List<Operation> operations = body.callees().operations(reference);
        body.calls()
                .put(
                        reference,
                        new CallSite(
                                owner.orElse(""),
                                referenced,
                                operations,
                                operations.stream().anyMatch(Operation.Logs.class::isInstance),
                                false));
        if (target instanceof Value.Text text) {
            text.update(new Value.Text(
                    text.text().then(TextExpression.hole(reference.span().start()))));
        } else if (Sequences.isList(target) && reference.name().startsWith("add")) {
            target.update(Sequences.concat(target, Value.unknown()));
        } else if (Containers.mutates(reference.name())
                || Containers.reorders(reference.name())
                || reference.name().matches("bind|param")) {
            new Escapes(body).pass(target, reference.span());
        }
        if (target instanceof Value.Text && target.cells().isEmpty()) {
            evaluator.consume(target, reference.target().span(), false);
        }
        Expression.Call call = body.types().syntax().asCall(reference);
        Expression input = call.arguments().get(0);
        boolean bound = !body.types().isStatic(call);
        // The input of Type::method is the receiver.
        evaluator
                .model(StatementModel.class)
                .writes(
                        bound || body.types().of(input).isEmpty()
                                ? call
                                : new Expression.Call(
                                        call.span(), Optional.of(input), call.name(), call.arguments(), Facts.NONE),
                        operations);
        if (bound
                && first.flatMap(Value.DeclaredText::textOf).isEmpty()
                && body.types()
                        .syntax()
                        .consumer(reference)
                        .flatMap(Expression.Call::receiver)
                        .isPresent()
                && body.types().of(input).map(Names::isTextType).orElse(true)
                && operations.stream().anyMatch(MethodReferences::runsFirst)) {
            body.use(TextExpression.hole(reference.span().start()), reference.span(), true);
        }
        boolean ofToken = target.isClaim() || owner.filter(Names::isToken).isPresent();
        return ofToken && reference.name().equals("epoch")
                ? Value.claim()
                : referenced.flatMap(callee -> result(reference, callee, first)).orElseGet(Value::unknown);
    }

    /** Evaluates the referenced method, and returns its result if that is an epoch or holds bind values. */
    private Optional<Value> result(Expression.Reference reference, Callee callee, Optional<Value> first) {
        Expression.Call shape = body.types().syntax().asCall(reference);
        Expression.Call call = new Expression.Call(
                shape.span(),
                shape.receiver(),
                shape.name(),
                Collections.nCopies(callee.parameters(), shape.arguments().get(0)),
                Facts.NONE);
        List<Value> arguments = IntStream.range(0, callee.parameters())
                .mapToObj(i -> first.filter(value -> i == 0
                                && (value.isClaim()
                                        || (ValueListModel.isRow(value)
                                                && !body.types()
                                                        .type(shape.arguments().get(0))
                                                        .name()
                                                        .equals(callee.owner()))))
                        .orElseGet(Value::unknown))
                .toList();
        return new CallInliner(body, evaluator)
                .read(call, callee, arguments)
                .filter(value -> ValueListModel.isRow(value) || value.isClaim());
    }

    private static boolean runsFirst(Operation operation) {
        return operation instanceof Operation.Runs runs && runs.text() == 0 && !runs.overloaded();
    }

    /**
     * An epoch parameter receives the claim only from a container of it, or from an interface that marks the parameter
     * too.
     */
    private void passEpochs(Expression.Reference reference, Callee callee, Optional<Value> first) {
        for (int index : callee.epochs()) {
            boolean claim = (index == 0 && first.filter(Value::isClaim).isPresent())
                    || (index < callee.parameterTypes().size()
                            && Names.isToken(callee.parameterTypes().get(index)))
                    || new LambdaParameters(body.types())
                            .implemented(reference)
                            .filter(method ->
                                    method.epochs().contains(index + method.parameters() - callee.parameters()))
                            .isPresent();
            body.passEpoch(
                    callee.name(), body.seen(reference.span()), claim ? new Source.Claim() : new Source.Unknown());
        }
    }
}
