package dev.fencing.code.dataflow;

import dev.fencing.code.library.Libraries;
import dev.fencing.code.library.LibraryTypes;
import dev.fencing.code.models.jdk.NamedParameterModel;
import dev.fencing.code.resolve.Methods;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.state.Receiver;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.NamedValues;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.Value;
import dev.fencing.code.value.Variable;
import dev.fencing.rule.Bindings.Source;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Tracks the properties of objects through constructors, setters and builders. */
record Beans(MethodState body, ExpressionEvaluator evaluator) {

    /** Evaluates {@code new Command(sku, epoch)}. The properties are named after the constructor's parameters. */
    Optional<Value> made(Expression.New made, Optional<Callee> constructor, List<Value> values) {
        String type = body.qualified(made.type());
        boolean elsewhere = Libraries.ALL.knows(type) || type.startsWith("java");
        if ((elsewhere && made.body().isEmpty()) || Names.isToken(type)) {
            return Optional.empty();
        }
        NamedValues properties = new NamedValues(body.memory());
        List<String> names = parameterNames(made, constructor);
        for (int i = 0; i < Math.min(names.size(), values.size()); i++) {
            properties.put(
                    names.get(i),
                    evaluator.bound(values.get(i), made.arguments().get(i).span()));
        }
        constructor.ifPresent(known -> run(made, known, properties, values));
        // A compact constructor changes a component by assigning to its parameter.
        declaration(made).filter(each -> each.kind() == TypeDeclaration.Kind.RECORD).stream()
                .flatMap(each -> Stream.concat(
                        each.initializers().stream(),
                        each.methods().stream().filter(method -> method.name().equals("<init>"))))
                .flatMap(code -> Trees.find(code, Expression.class))
                .flatMap(each -> Trees.changedBy(each).stream())
                .filter(Expression.Name.class::isInstance)
                .forEach(target -> properties.put(Trees.nameOf(target), evaluator.bound(Value.unknown(), made.span())));
        made.body().ifPresent(own -> getters(own, properties, made.span()));
        others(properties, made, type, values.stream().anyMatch(Value::isClaim));
        return Optional.of(new Value.Bean(properties));
    }

    /** Returns the parameter names of a declared or generated constructor; none if they are unknown. */
    List<String> parameterNames(Expression.New made, Optional<Callee> constructor) {
        return constructor
                .filter(known -> known.owner().equals(body.qualified(made.type())))
                .flatMap(body.module().methods()::declaration)
                .map(method -> method.parameters().stream().map(Parameter::name).toList())
                .or(() -> declaration(made)
                        .map(type -> Methods.components(type, made.arguments().size())))
                .orElse(List.of());
    }

    /** The methods of a local class are not indexed, so it is tracked only if it has none. */
    private Optional<TypeDeclaration> declaration(Expression.New made) {
        return body.types()
                .syntax()
                .localType(made.type())
                .filter(type -> type.methods().isEmpty())
                .or(() -> body.module().type(body.qualified(made.type())).map(Known::type));
    }

    /**
     * Evaluates a method on an object that holds the epoch, because its name does not prove what it stores or returns.
     */
    private Optional<Value> run(Expression call, Callee callee, NamedValues fields, List<Value> arguments) {
        Optional<Method> method = body.module()
                .methods()
                .declaration(callee)
                .filter(each -> each.body().isPresent() && each.parameters().size() == arguments.size());
        if (method.isEmpty() || !(fields.hasClaim() || arguments.stream().anyMatch(Value::isClaim))) {
            return Optional.empty();
        }
        if (body.isWithin(method.get()) || !body.mayInline()) {
            fields.mayReplace(any -> true, evaluator.bound(Value.unknown(), call.span()));
            return Optional.of(Value.unknown());
        }
        // What the method does to mutable arguments is left to CallInliner, so that it happens once.
        List<Value> scalars = arguments.stream()
                .map(each -> each instanceof Value.Plain || each instanceof Value.Bean ? each : Value.unknown())
                .toList();
        Invocation invocation = new Invocations(body, evaluator, new Receiver(Optional.empty(), Optional.of(fields)))
                .evaluate(
                        body.module().type(callee.owner()).orElseThrow(),
                        method.get(),
                        scalars,
                        Optional.of(call.span()));
        invocation.body().delegations().forEach((constructor, passed) -> {
            if (!constructor.equals(callee)) {
                run(call, constructor, fields, passed);
            }
        });
        return Optional.of(invocation.result());
    }

    /** Returns the tracked object whose field an expression denotes. */
    Optional<NamedValues> owner(Expression field) {
        if (field instanceof Expression.Select select
                && body.variables().find(select.target()).map(Variable::value).orElse(null)
                        instanceof Value.Bean object) {
            return Optional.of(object.values());
        }
        return body.receiver()
                .fields()
                .filter(any -> body.types().ownField(field).isPresent());
    }

    /** Starts tracking an object from elsewhere when a setter stores the epoch in it. */
    Value stamped(Expression.Call call, Value object, List<Value> values) {
        Expression receiver = body.types().receiver(call);
        Optional<Variable> variable = body.variables().find(receiver);
        if (!(object instanceof Value.Plain)
                || variable.isEmpty()
                || !call.name().startsWith("set")
                || values.size() != 1
                || !values.get(0).isClaim()
                || body.types()
                        .property(call, body.types().owners(call).stream())
                        .isEmpty()) {
            return object;
        }

        NamedValues properties = evaluator.model(NamedParameterModel.class).named(receiver, object);
        // Another variable that was assigned the object would not see it change.
        BodySyntax syntax = body.types().syntax();
        if (syntax.initialValue(receiver).flatMap(syntax::variable).isPresent()
                || syntax.uses(syntax.variable(receiver).orElseThrow().declaration()).stream()
                        .anyMatch(use -> syntax.initialized(use).isPresent()
                                || syntax.container(use).orElse(null) instanceof Expression.Assignment)) {
            properties.share();
        }
        variable.get().set(new Value.Bean(properties));
        return variable.get().value();
    }

    /** {@code Command.builder()} */
    Optional<Value> builder(Expression.Call call) {
        boolean begins = call.name().toLowerCase(Locale.ROOT).endsWith("builder")
                && call.arguments().isEmpty();
        Optional<String> type = call.receiver().filter(any -> begins).flatMap(body.types()::named);
        if (type.isEmpty() || Libraries.ALL.knows(type.get()) || type.get().startsWith("java")) {
            return Optional.empty();
        }
        NamedValues properties = new NamedValues(body.memory());
        others(properties, call, type.get(), false);
        return Optional.of(new Value.Bean(properties));
    }

    /** {@code claim} is whether the constructor received an epoch, which any property may then hold. */
    private void others(NamedValues properties, Expression made, String type, boolean claim) {
        properties.freeze(name -> (body.module().type(type).isPresent() && !hasMutableLong(type))
                || body.module()
                        .fieldSignature(type, name)
                        .filter(field -> field.field().isFinal())
                        .isPresent()
                || EpochFields.of(body.module()).holdsEpoch(type, name));
        String written = evaluator.written(made.span());
        properties.others(name -> evaluator
                .property(type, name, written)
                .filter(source -> !claim || source instanceof Source.Claim)
                .or(() -> Optional.of(claim ? new Source.Unknown() : new Source.Other(written)))
                .map(source -> new SqlUse.Bound(source, body.seen(made.span()))));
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

    /** Evaluates a setter, getter or builder step of a tracked object. */
    Optional<Value> on(Expression.Call call, Value.Bean object, Optional<Callee> callee, List<Value> values) {
        Optional<Value> returned =
                callee.filter(this::mayExposeEpoch).flatMap(known -> run(call, known, object.values(), values));
        if (returned.isPresent()
                && values.isEmpty()
                && EpochFields.LONGS.contains(callee.orElseThrow().result())
                && !callee.get().givesEpoch()) {
            return returned.map(value -> new Value.Plain(evaluator.origin(value, call)));
        }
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
        boolean holder = callee.filter(known -> LibraryTypes.PARAMETER_SOURCES.contains(known.result()))
                .isPresent();
        if (holder
                && returned.orElse(null) instanceof Value.Named named
                && named.values().hasClaim()) {
            return returned;
        }
        return object.values()
                .get(property)
                .or(() -> object.values().get(call.name()))
                .<Value>map(bound -> new Value.Plain(bound.source()))
                .or(() -> Optional.of(object).filter(made -> holder));
    }

    /** Whether a method has the return type of a setter. */
    private static boolean sets(Callee callee) {
        return callee.isVoid() || callee.result().equals(callee.owner());
    }

    /** Whether a method may return or change an epoch field. */
    private boolean mayExposeEpoch(Callee callee) {
        return EpochFields.LONGS.contains(callee.result())
                || LibraryTypes.PARAMETER_SOURCES.contains(callee.result())
                || hasMutableLong(callee.owner());
    }

    private boolean hasMutableLong(String type) {
        return body.module().type(type).stream()
                .flatMap(each -> body.module().hierarchy(each).stream())
                .filter(each -> !LibraryTypes.hasFinalFields(
                        each.type().annotations().stream().map(Annotation::type)))
                .flatMap(each -> each.type().fields().stream())
                .anyMatch(field -> !field.isFinal() && field.type().equalsIgnoreCase("long"));
    }
}
