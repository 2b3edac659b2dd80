package dev.fencing.code.dataflow;

import dev.fencing.code.library.Libraries;
import dev.fencing.code.library.SpringJdbc;
import dev.fencing.code.models.jdk.NamedParameterModel;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.types.GeneratedMethods;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.NamedValues;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.Value;
import dev.fencing.rule.Bindings.Source;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Tracks the properties of objects through constructors, setters and builders. */
record Beans(MethodState body, ExpressionEvaluator evaluator) {

    /** {@code new Command(sku, epoch)}: what the constructor calls its parameters, the object calls its properties. */
    Optional<Value> made(Expression.New made, Optional<Callee> constructor, List<Value> values) {
        String type = body.qualified(made.type());
        boolean elsewhere = Libraries.ALL.knows(type) || type.startsWith("java");
        if ((elsewhere && made.body().isEmpty()) || Names.isToken(type)) {
            return Optional.empty();
        }
        NamedValues properties = new NamedValues(body.memory());
        for (int i = 0; i < values.size(); i++) {
            int at = i;
            SqlUse.Bound bound =
                    evaluator.bound(values.get(i), made.arguments().get(i).span());
            constructor
                    .flatMap(known -> body.module().parameter(known, at))
                    .map(Parameter::name)
                    .ifPresent(name -> properties.put(name, bound));
        }
        made.body().ifPresent(own -> getters(own, properties, made.span()));
        others(properties, made, type, values.stream().anyMatch(Value::isClaim));
        return Optional.of(new Value.Made(properties));
    }

    /** {@code Command.builder()} */
    Optional<Value> builder(Expression.Call call) {
        boolean begins = call.name().toLowerCase(Locale.ROOT).endsWith("builder")
                && call.arguments().isEmpty();
        Optional<String> type = call.receiver().filter(any -> begins).flatMap(evaluator.types()::named);
        if (type.isEmpty() || Libraries.ALL.knows(type.get()) || type.get().startsWith("java")) {
            return Optional.empty();
        }
        NamedValues properties = new NamedValues(body.memory());
        others(properties, call, type.get(), false);
        return Optional.of(new Value.Made(properties));
    }

    /** @param claim whether the object was given a claim's epoch, wherever it keeps that */
    private void others(NamedValues properties, Expression made, String type, boolean claim) {
        String written = evaluator.written(made.span());
        properties.others(name -> Optional.of(new SqlUse.Bound(
                claim
                        ? new Source.Unknown()
                        : new BeanProperties(body.module())
                                .get(type, name, written)
                                .orElse(new Source.Other(written)),
                body.seen(made.span()))));
    }

    /** Records the getters of an anonymous class that can be evaluated without side effects. */
    private void getters(TypeDeclaration own, NamedValues properties, Span made) {
        for (Method method : own.methods()) {
            Trees.onlyResult(method)
                    .filter(value -> method.parameters().isEmpty() && isPlain(value))
                    .map(value -> evaluator.origin(evaluator.read(value), value))
                    .ifPresent(source ->
                            properties.put(Names.property(method.name()), new SqlUse.Bound(source, body.seen(made))));
        }
    }

    private static boolean isPlain(Expression expression) {
        Expression root = Trees.root(expression);
        return Trees.chain(expression).stream()
                        .allMatch(call -> call.arguments().isEmpty())
                && (!Trees.nameOf(root).isEmpty() || root instanceof Expression.Value);
    }

    /**
     * A call on such an object: what a setter takes is kept, and given back by its getter.
     *
     * @param callee the method, if it can be looked at
     */
    Optional<Value> on(Expression.Call call, Value.Made object, Optional<Callee> callee, List<Value> values) {
        String property = Names.property(call.name());
        boolean sets = callee.filter(known -> !sets(known)).isEmpty();
        if (values.size() == 2 && sets) {
            // with("epoch", epoch)
            SqlUse.Bound bound =
                    evaluator.bound(values.get(1), call.arguments().get(1).span());
            NamedParameterModel.name(values.get(0))
                    .ifPresentOrElse(
                            name -> object.values().put(name, bound),
                            () -> object.values().put(bound));
            return Optional.of(object);
        }
        if (values.size() == 1 && sets) {
            SqlUse.Bound bound =
                    evaluator.bound(values.get(0), call.arguments().get(0).span());
            object.values().put(property, bound);
            return Optional.of(object);
        }
        if (!values.isEmpty()) {
            return Optional.empty();
        }
        if (call.name().equals("build") || call.name().equals("toBuilder")) {
            return Optional.of(object);
        }
        boolean holder = callee.filter(known -> SpringJdbc.PARAMETER_SOURCES.contains(known.result()))
                .isPresent();
        return object.values()
                .get(property)
                .<Value>map(bound -> new Value.Plain(bound.source()))
                .or(() -> Optional.of(object).filter(made -> holder));
    }

    /** Whether a method gives nothing, or the object itself, as far as its type tells. */
    private static boolean sets(Callee callee) {
        return callee.isVoid() || callee.result().equals(callee.owner());
    }

    /**
     * A builder method or wither that Lombok generates for a component marked {@code @FencingEpoch} takes the epoch
     * too.
     */
    void checkGeneratedSetter(Expression.Call call, Optional<Callee> callee, List<Value> values) {
        if (values.size() != 1
                || callee.filter(known -> !known.epochs().isEmpty()).isPresent()) {
            return;
        }
        Optional<String> type = new GeneratedMethods(body.module(), evaluator)
                .builtBy(call)
                .or(() -> call.receiver()
                        .filter(any -> call.name().startsWith("with"))
                        .flatMap(evaluator.types()::of));
        if (type.filter(each -> EpochFields.of(body.module()).holdsEpoch(each, Names.property(call.name())))
                .isPresent()) {
            Span at = call.arguments().get(0).span();
            body.passEpoch(call.name(), at, values.get(0).origin(evaluator.written(at)));
        }
    }
}
