package dev.fencing.code.dataflow;

import dev.fencing.code.library.Operation;
import dev.fencing.code.models.jdbc.StatementModel;
import dev.fencing.code.models.jdk.ValueListModel;
import dev.fencing.code.resolve.Methods;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.state.CallSite;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Facts;
import dev.fencing.code.tree.Span;
import dev.fencing.code.types.LambdaParameters.LambdaTarget;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.Sequences;
import dev.fencing.code.value.Value;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.text.TextExpression;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Evaluates a method reference as a call on each element. */
record MethodReferences(MethodState body, ExpressionEvaluator evaluator) {

    private static final int MAX_PARAMETERS = 8;

    Value read(
            Expression.Reference reference,
            Optional<Expression> receiver,
            Optional<Value> first,
            Supplier<LambdaTarget> purpose) {
        Value target = evaluator.read(reference.target());
        Optional<String> owner = evaluator.types().ofReceiver(reference.target());
        Optional<Callee> referenced = owner.flatMap(type -> Methods.first(IntStream.rangeClosed(0, MAX_PARAMETERS)
                .mapToObj(count -> body.module().methods().method(type, reference.name(), count))
                .flatMap(Optional::stream)
                .toList()));
        referenced.ifPresent(callee -> passEpochs(reference, callee, first, purpose));
        List<Operation> operations = evaluator.callees().operations(owner, reference.name());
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
        }
        if (target instanceof Value.Text && target.cells().isEmpty()) {
            evaluator.consume(target, reference.target().span(), false);
        }
        if (owner.isPresent()) {
            Optional<String> passed = receiver.flatMap(
                    from -> evaluator.elementTypes().of(from).stream().findFirst());
            Expression element = of(passed, reference.span());
            // The first argument of Type::method is the receiver.
            boolean ofElements = passed.isPresent()
                    && evaluator.types().named(reference.target()).isPresent();
            Optional<String> erased = passed.map(
                    type -> body.module().variables().erased(type, body.place().scope()));
            Expression.Call call = new Expression.Call(
                    reference.span(),
                    Optional.of(ofElements ? of(erased, reference.span()) : reference.target()),
                    reference.name(),
                    List.of(element),
                    reference.facts());
            evaluator.model(StatementModel.class).writes(call, operations);
            boolean texts = passed.isEmpty() || passed.get().endsWith("String");
            boolean bound = evaluator.types().named(reference.target()).isEmpty();
            if (receiver.isPresent() && texts && bound && operations.stream().anyMatch(MethodReferences::runsFirst)) {
                TextExpression any = TextExpression.hole(reference.span().start());
                body.use(any, reference.span(), true);
            }
        }
        boolean ofToken = target.isClaim() || owner.filter(Names::isToken).isPresent();
        return ofToken && reference.name().equals("epoch")
                ? Value.claim()
                : owner.flatMap(type -> made(reference, type)).orElseGet(Value::unknown);
    }

    /** Returns the bind values or epoch that the referenced method returns for one element. */
    private Optional<Value> made(Expression.Reference reference, String owner) {
        Expression element = new Expression.Name(reference.span(), "", Facts.NONE);
        for (List<Expression> arguments : List.of(List.of(element), List.<Expression>of())) {
            Expression.Call call = new Expression.Call(
                    reference.span(), Optional.of(reference.target()), reference.name(), arguments, Facts.NONE);
            Optional<Value> made = evaluator
                    .callees()
                    .callee(call, owner)
                    .flatMap(callee -> new CallInliner(body, evaluator)
                            .read(
                                    call,
                                    callee,
                                    arguments.stream()
                                            .map(each -> Value.unknown())
                                            .toList()))
                    .filter(value -> ValueListModel.isRow(value) || value.isClaim());
            if (made.isPresent()) {
                return made;
            }
        }
        return Optional.empty();
    }

    /** Something of which nothing but the type is known. */
    private static Expression of(Optional<String> type, Span at) {
        return new Expression.Name(at, "", new Facts(type, Optional.empty(), Optional.empty()));
    }

    private static boolean runsFirst(Operation operation) {
        return operation instanceof Operation.Runs runs && runs.text() == 0 && !runs.overloaded();
    }

    /**
     * An epoch parameter receives the claim only from a container of it, or from an interface that marks the parameter
     * too.
     */
    private void passEpochs(
            Expression.Reference reference, Callee callee, Optional<Value> first, Supplier<LambdaTarget> purpose) {
        for (int index : callee.epochs()) {
            boolean claim = (index == 0 && first.filter(Value::isClaim).isPresent())
                    || (index < callee.parameterTypes().size()
                            && Names.isToken(callee.parameterTypes().get(index)))
                    || purpose.get()
                            .method()
                            .filter(method ->
                                    method.epochs().contains(index + method.parameters() - callee.parameters()))
                            .isPresent();
            body.passEpoch(
                    callee.name(), body.seen(reference.span()), claim ? new Source.Claim() : new Source.Unknown());
        }
    }
}
