package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.models.jdk.NamedParameterModel;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Receiver;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.types.CalleeResolver;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.NullDefaults;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Entries;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Starts tracking the properties of an object: at its constructor, its builder or a setter that stores the epoch. */
record TrackedBeans(MethodState body, ExpressionEvaluator evaluator) {

    /** Evaluates {@code new Command(sku, epoch)}. The properties are named after the constructor's parameters. */
    Optional<Value> made(Expression.New made, Optional<Callee> constructor, List<Value> values) {
        String type = body.qualified(made.type());
        boolean elsewhere = Libraries.ALL.knows(type) || type.startsWith("java");
        if ((elsewhere && made.body().isEmpty()) || Names.isToken(type)) {
            return Optional.empty();
        }
        Value.Bean object = create(made, type, values.stream().anyMatch(Value::isClaim));
        boolean evaluated = constructor
                        .filter(known -> construct(LibraryModel.asCall(made), known, object, values))
                        .isPresent()
                && declaration(made)
                        .filter(each -> each.kind() == TypeDeclaration.Kind.RECORD)
                        .isEmpty();
        List<String> names = parameterNames(made, constructor);
        for (int i = 0; i < Math.min(names.size(), values.size()); i++) {
            if (!evaluated || body.module().field(type, names.get(i)).isEmpty()) {
                SqlUse.Bound value =
                        evaluator.bound(values.get(i), made.arguments().get(i).span());
                new BeanProperties(body.module()).store(object, names.get(i), value, false);
            }
        }
        // A compact constructor changes a component by assigning to its parameter.
        declaration(made).filter(each -> each.kind() == TypeDeclaration.Kind.RECORD).stream()
                .flatMap(each -> Stream.concat(
                        each.initializers().stream(),
                        each.methods().stream().filter(method -> method.name().equals("<init>"))))
                .flatMap(code -> {
                    BodySyntax syntax = new BodySyntax(List.of(code));
                    return syntax.expressions().stream()
                            .filter(each -> !(each instanceof Expression.Assignment write
                                    && new NullDefaults(syntax).keeps(write)));
                })
                .flatMap(each -> Trees.changedBy(each).stream())
                .filter(Expression.Name.class::isInstance)
                .forEach(target -> merge(object, Trees.nameOf(target), evaluator.bound(Value.unknown(), made.span())));
        made.body().ifPresent(own -> getters(own, object, made.span()));
        return Optional.of(object);
    }

    private static void merge(Value.Bean object, String name, SqlUse.Bound value) {
        object.change(entries -> entries.merge(name, value));
    }

    /** Returns the parameter names of a declared or generated constructor; none if they are unknown. */
    List<String> parameterNames(Expression.New made, Optional<Callee> constructor) {
        return constructor
                .filter(known -> known.owner().equals(body.qualified(made.type())))
                .flatMap(body.methods()::declaration)
                .map(method -> method.parameters().stream().map(Parameter::name).toList())
                .or(() -> declaration(made)
                        .map(type ->
                                MethodLookup.components(type, made.arguments().size())))
                .orElse(List.of());
    }

    /** The methods of a local class are not indexed, so it is tracked only if it has none. */
    private Optional<TypeDeclaration> declaration(Expression.New made) {
        return body.syntax()
                .localType(made.type())
                .filter(type -> type.methods().isEmpty())
                .or(() -> body.module().type(body.qualified(made.type())).map(Known::type));
    }

    /** Evaluates a constructor that receives the epoch, because its parameter names do not prove what it stores. */
    boolean construct(Expression.Call call, Callee callee, Value.Bean object, List<Value> arguments) {
        Member constructor = CalleeResolver.withBody(body.module(), callee).orElse(null);
        if (constructor == null
                || !(receivesClaim(call.arguments(), arguments)
                        || body.receiver().fields().isPresent()
                        || arguments.stream().anyMatch(Value::isBeanWithClaim))) {
            return false;
        }
        if (!body.isWithin(constructor.method()) && body.mayInline()) {
            // The other arguments are shared, and their SQL is checked at the call.
            List<Value> scalars = new ArrayList<>();
            for (Parameter parameter : constructor.method().parameters()) {
                if (parameter.many()) {
                    scalars.add(Value.unknown());
                    break;
                }
                Value each = arguments.get(scalars.size());
                scalars.add(
                        each instanceof Value.Plain plain
                                ? plain.passedAt(body.seen(
                                        call.arguments().get(scalars.size()).span()))
                                : each instanceof Value.Bean ? each : Value.unknown());
            }
            new InvocationEvaluator(body, evaluator, new Receiver(Optional.empty(), Optional.of(object)))
                    .evaluate(constructor, scalars, Optional.of(call.span()));
        }
        return true;
    }

    /** Whether an argument is the epoch, or an object from elsewhere whose type holds it. */
    boolean receivesClaim(List<Expression> arguments, List<Value> values) {
        return IntStream.range(0, values.size())
                .anyMatch(i -> values.get(i).isClaim()
                        || (values.get(i) instanceof Value.Plain
                                && body.types().hasType(arguments.get(i), EpochFields.of(body.module())::holdsClaim)));
    }

    /** Evaluates the object whose field an expression denotes, and returns it if it is tracked. */
    Optional<Value.Bean> owner(Expression field) {
        return target(field).filter(Value.Bean.class::isInstance).map(Value.Bean.class::cast);
    }

    /** Evaluates the object whose field an expression denotes. */
    Optional<Value> target(Expression field) {
        if (field instanceof Expression.Select select) {
            return Optional.of(select.target())
                    .filter(each -> body.types().named(each).isEmpty())
                    .map(evaluator::read);
        }
        return body.receiver()
                .value()
                .filter(any -> body.types().ownField(field).isPresent());
    }

    /** Starts tracking an object from elsewhere when the epoch is stored in it, or may be stored in its copy. */
    Value trackReceiver(Expression.Call call, Value object, List<Value> values) {
        // The name only starts the tracking. A body is then evaluated, and decides what is stored.
        boolean stores = values.size() == 1
                && values.get(0).isClaim()
                && call.name().matches("(set|with).+")
                && body.module()
                        .fieldSignature(body.callees().receiverType(call), Names.property(call.name()))
                        .isPresent();
        if (call.name().equals("toBuilder") && object instanceof Value.Plain original) {
            // A wrong epoch is reported at the whole chain of calls that makes the copy.
            Expression chain = body.syntax().lastOfChain(call);
            return original.isClaim()
                    ? object
                    : describe(body.types().receiver(call), original.passedAt(body.seen(chain.span())));
        }
        return stores ? track(body.types().receiver(call), object) : object;
    }

    /** Starts tracking the arguments in which a helper may store the epoch that it also receives. */
    List<Value> trackArguments(Expression.Call call, Callee helper, List<Value> values) {
        if (helper.isFencedWrite() || !body.callees().hasSource(call) || !receivesClaim(call.arguments(), values)) {
            return values;
        }
        return IntStream.range(0, values.size())
                .mapToObj(i -> body.types().hasType(call.arguments().get(i), this::hasMutableLong)
                        ? track(call.arguments().get(i), values.get(i))
                        : values.get(i))
                .toList();
    }

    boolean hasMutableLong(String type) {
        return body.module()
                .hierarchyOf(type)
                .anyMatch(in -> in.type().fields().stream()
                        .anyMatch(field -> field.type().equalsIgnoreCase("long") && !isFinal(in, field)));
    }

    /** Returns a bean with the properties that the type of an object from elsewhere declares. */
    private Value describe(Expression name, Value object) {
        String type = body.types().type(name).name();
        Entries properties = evaluator
                .model(NamedParameterModel.class)
                .named(name, object)
                .entries()
                .freeze(each -> isConstant(type, each));
        return new Value.Bean(body.memory().allocate(properties, type));
    }

    private Value track(Expression name, Value object) {

        if (!(object instanceof Value.Plain) || object.isClaim()) {
            return object;
        }
        Value bean = describe(name, object);
        // Another variable that was assigned the object would not see it change.
        if (body.syntax().isCopied(name)) {
            bean.share();
        }
        body.variables().find(name).ifPresent(variable -> variable.set(bean));
        return bean;
    }

    /** {@code Command.builder()} */
    Optional<Value> builder(Expression.Call call) {
        boolean begins = call.name().toLowerCase(Locale.ROOT).endsWith("builder")
                && call.arguments().isEmpty();
        Optional<String> type = begins ? call.receiver().flatMap(body.types()::named) : Optional.empty();
        if (type.isEmpty() || Libraries.ALL.knows(type.get()) || type.get().startsWith("java")) {
            return Optional.empty();
        }
        Value.Bean builder = create(call, type.get(), false);
        if (EpochTypes.of(body.module()).areInUse() && evaluator.objects().carries(type.get())) {
            evaluator.origins().unset(builder, type.get(), call, true);
        }
        return Optional.of(builder);
    }

    /** {@code claim} is whether the constructor receives an epoch, which any property may then hold. */
    Value.Bean create(Expression made, String type, boolean claim) {
        String written = evaluator.written(made.span());
        return new Value.Bean(body.memory()
                .allocate(
                        Entries.NONE
                                .freeze(name -> isConstant(type, name))
                                .withOthers(name -> evaluator
                                        .property(type, name, written)
                                        .filter(source -> !claim || source instanceof Provenance.Claim)
                                        .or(() -> Optional.of(
                                                claim ? new Provenance.Unknown() : new Provenance.Other(written)))
                                        .map(source -> new SqlUse.Bound(source, body.seen(made.span())))),
                        type));
    }

    /** Records the getters of an anonymous class that can be evaluated without side effects. */
    private void getters(TypeDeclaration own, Value.Bean object, Span made) {
        for (Method method : own.methods()) {
            Trees.onlyResult(method)
                    .filter(value -> method.parameters().isEmpty() && isPlain(value))
                    .map(value -> evaluator.origin(evaluator.read(value), value))
                    .ifPresent(source ->
                            merge(object, Names.property(method.name()), new SqlUse.Bound(source, body.seen(made))));
        }
    }

    private static boolean isPlain(Expression expression) {
        Expression root = Trees.root(expression);
        return Trees.chain(expression).stream()
                        .allMatch(call -> call.arguments().isEmpty())
                && (!Trees.nameOf(root).isEmpty() || root instanceof Expression.Value);
    }

    /** A property without a field of its name is constant if all fields, inherited ones too, are known to be final. */
    private boolean isConstant(String type, String property) {
        return EpochFields.of(body.module()).holdsEpoch(type, property)
                || body.module()
                        .fieldSignature(type, property)
                        .map(field -> isFinal(field.in(), field.field()))
                        .or(() -> body.module()
                                .type(type)
                                .filter(any -> new BeanProperties(body.module()).isAllKnown(type))
                                .map(known -> body.module().hierarchy(known).stream()
                                        .allMatch(in ->
                                                in.type().fields().stream().allMatch(field -> isFinal(in, field)))))
                        .orElse(false);
    }

    static boolean isFinal(Known in, Field field) {
        return field.isFinal()
                || (LibraryTypes.hasFinalFields(in.type().annotations().stream().map(Annotation::type))
                        && !Trees.hasAnnotation(field.annotations(), "NonFinal"));
    }
}
