package dev.fencing.code.dataflow;

import dev.fencing.code.library.Callbacks;
import dev.fencing.code.resolve.EpochTypes;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.types.BodyTypes;
import dev.fencing.code.types.FreshValues;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.Entries;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.Value;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.rule.context.Origins;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Follows the origin of epochs, and of the objects that carry them, through calls. The rest of the evaluation believes
 * a marked field, which is right for an object whose origin is lost. This corrects its result where the origin is
 * known.
 */
final class CallOrigins {

    private final MethodState body;
    private final ExpressionEvaluator evaluator;
    private final EpochTypes types;
    private final EpochObjects objects;
    private final EpochResults results;

    /** The latest value of each operand. For a callback, that is its result. */
    private final IdentityHashMap<Expression, Value> values = new IdentityHashMap<>();

    CallOrigins(MethodState body, ExpressionEvaluator evaluator) {
        this.body = body;
        this.evaluator = evaluator;
        this.types = EpochTypes.of(body.module());
        this.objects = new EpochObjects(body.module());
        this.results = new EpochResults(body.module());
    }

    Value remember(Expression expression, Value evaluated) {
        if (!types.areInUse()) {
            return evaluated;
        }
        Value value = body.assumed().getOrDefault(expression.span(), evaluated);
        values.put(expression, value);
        objects.foreign(value).ifPresent(origin -> body.foreign().put(expression, origin));
        return value;
    }

    /** Returns the result of a call, given what its evaluation has returned. */
    Value ofCall(Expression.Call call, Optional<Value> receiver, Value result) {
        if (!types.areInUse()) {
            return result;
        }
        Optional<Value> object = receiver.or(() -> body.receiver().foreign())
                .or(() -> body.receiver().fields());
        List<Value> arguments = call.arguments().stream().map(this::valueOf).toList();
        Optional<Callee> callee = body.callees().of(call);
        callee.ifPresent(known -> hand(call, known, object, call.arguments(), arguments));
        new RowChanges(body, evaluator).apply(call, arguments);
        return remember(
                call,
                sameValue(call)
                        .or(() -> callee.flatMap(known -> ofCallee(call, known, object, arguments, result)))
                        .or(() -> object.flatMap(each -> ofGetter(call, each, result)))
                        .or(() -> isTicket(call) ? Optional.of(Value.claim()) : Optional.empty())
                        .or(() -> result instanceof Value.Plain && !result.isClaim()
                                ? withoutBody(call, receiver, arguments)
                                : Optional.empty())
                        .orElse(result));
    }

    /** The same for a method reference that receives {@code input}. */
    Value ofReference(Expression.Reference reference, Value target, Optional<Value> input, Value result) {
        Optional<Callee> callee = types.areInUse() ? body.callees().of(reference) : Optional.empty();
        Expression.Call call = body.types().syntax().asCall(reference);
        Optional<Value> object = callee.filter(known -> known.parameters() == 0).isPresent()
                        && body.types().isStatic(call)
                ? input
                : Optional.of(target);
        List<Value> arguments = callee.filter(known -> known.parameters() == 1).flatMap(any -> input).stream()
                .toList();
        callee.ifPresent(known -> hand(call, known, object, call.arguments(), arguments));
        return remember(
                reference,
                callee.flatMap(known -> ofCallee(call, known, object, arguments, result)
                                .or(() -> object.flatMap(each -> ofAccessor(known, each))))
                        .orElse(result));
    }

    /** Notes in a new object that its constructor has not given it the claim's epoch. */
    void ofNew(Expression.New made, Optional<Callee> constructor, List<Value> arguments, Value object) {
        String type = body.qualified(made.type());
        if (!types.areInUse()
                || body.place().claims()
                || !(object instanceof Value.Bean bean)
                || !objects.carries(type)) {
            return;
        }
        boolean foreign = constructor
                .filter(known -> !foreignEpochs(known, arguments).isEmpty()
                        || results.isForeign(known, foreignPositions(known, Optional.empty(), arguments)))
                .isPresent();
        if (constructor.stream()
                .flatMap(known -> known.epochs().stream())
                .anyMatch(i -> i < arguments.size() && arguments.get(i).origin("") instanceof Source.Unknown)) {
            // Putting an unknown number into an object does not make it the claim's.
            body.foreign().putIfAbsent(made, new Source.Unknown());
        }
        if (foreign || objects.isUnmarkedRow(type)) {
            unset(bean, type, made, foreign);
        }
    }

    /** Notes that the epoch of an object is 0 unless it has been set, or is set later. */
    void unset(Value.Bean bean, String type, Expression made, boolean always) {
        SqlUse.Bound other = new SqlUse.Bound(
                Origins.foreign(Names.simple(type), evaluator.written(made.span())), body.seen(made.span()));
        for (String field : objects.epochFields(type)) {
            Optional<SqlUse.Bound> given = bean.entries().get(field);
            if (given.isEmpty() || (always && given.get().source() instanceof Source.Unknown)) {
                bean.change(entries -> entries.put(field, other));
            }
        }
    }

    /** Returns the value of a field of an object, if its origin decides that. */
    Optional<Value> ofField(KnownField field, Value object, String type) {
        if (!types.areInUse()) {
            return Optional.empty();
        }
        boolean isEpoch = objects.epochFields(type).contains(field.field().name());
        if (object instanceof Value.Bean bean) {
            return bean.entries()
                    .get(field.field().name())
                    .filter(stored -> isEpoch && !(Entries.isUntracked(stored) && !objects.isUnmarkedRow(type)))
                    .map(stored -> new Value.Plain(
                            body.place().claims()
                                    ? stored.source()
                                    : EpochObjects.asForeign(stored.source(), type)
                                            .orElse(stored.source())));
        } else if (object.isForeign()
                && (isEpoch
                        || objects.carries(body.module().qualified(field.field().type(), field.in())))) {
            return Optional.of(object);
        } else if (isEpoch && objects.isUnmarkedRow(type)) {
            return Optional.of(object.isClaim() ? Value.claim() : Value.unknown());
        }
        // A claim method may read its epoch back. ClaimResultCheck decides whether it does so in time.
        return !isEpoch
                        && body.place().claims()
                        && types.isEpochColumn(field.field())
                        && types.holdsEpoch(
                                body.module().qualified(field.field().type(), field.in()))
                ? Optional.of(Value.unknown())
                : Optional.empty();
    }

    private Optional<Value> ofGetter(Expression.Call call, Value object, Value result) {
        if (!call.arguments().isEmpty()) {
            return Optional.empty();
        }
        Optional<Callee> callee = body.callees().of(call);
        String type = body.callees().receiverType(call);
        return fieldOf(callee, type, call.name())
                .flatMap(field -> ofField(field, object, type))
                .or(() -> Optional.of(object)
                        .filter(each -> each.isForeign()
                                && result.isClaim()
                                && callee.filter(Callee::claims).isEmpty()
                                && !body.types().of(call).filter(Names::isToken).isPresent()
                                && callee.filter(known -> types.mayClaim(known.name()))
                                        .isEmpty()))
                .or(() -> callee.filter(EpochFields.of(body.module())::returnsEpoch)
                        .map(any -> Value.claim()));
    }

    private Optional<Value> ofAccessor(Callee callee, Value object) {
        return fieldOf(Optional.of(callee), callee.owner(), callee.name())
                .filter(any -> callee.parameters() == 0)
                .flatMap(field -> ofField(field, object, callee.owner()));
    }

    /** Returns the field that a declared or generated getter returns. */
    private Optional<KnownField> fieldOf(Optional<Callee> getter, String type, String name) {
        List<Member> bodies = getter.map(body.module().methods()::bodies).orElse(List.of());
        if (bodies.isEmpty()) {
            return body.module().fieldSignature(type, Names.property(name));
        }
        return bodies.size() > 1
                ? Optional.empty()
                : Trees.onlyResult(bodies.get(0).method())
                        .flatMap(BodyTypes.in(body.module(), bodies.get(0))::ownField);
    }

    /** {@code requireNonNull(job)}, {@code Math.toIntExact(epoch)}, {@code ticket.toString()} */
    private Optional<Value> sameValue(Expression.Call call) {
        List<Expression> operands = call.arguments().isEmpty()
                ? List.of()
                : body.types().syntax().sources().operands(call);
        Optional<Expression> operand = operands.size() == 1
                ? Optional.of(operands.get(0))
                : body.callees().hasSource(call) ? Optional.empty() : keptNumber(call);
        return operand.map(this::valueOf)
                .filter(value -> value.isClaim() || value.isForeign())
                .or(() -> Optional.of(call)
                        .filter(any -> types.hasTickets())
                        .flatMap(any -> FreshValues.converted(body.types(), call))
                        .filter(each ->
                                body.types().of(each).map(types::isTicket).orElse(true))
                        .map(this::valueOf)
                        .filter(value -> value.isClaim() || value.isForeign()));
    }

    /** No epoch is negative, so the greater of it and 0 is the epoch. */
    private static Optional<Expression> keptNumber(Expression.Call call) {
        List<Expression> arguments = call.arguments();
        if (call.name().equals("max") && arguments.size() == 2) {
            List<Expression> others = arguments.stream()
                    .filter(each -> !Trees.isLiteral(each, "0") && !Trees.isLiteral(each, "0L"))
                    .toList();
            return others.size() == 1 ? Optional.of(others.get(0)) : Optional.empty();
        }
        return call.name().equals("toIntExact") ? arguments.stream().findFirst() : Optional.empty();
    }

    /** A new random value matches no row but the one that this method claims with it. */
    private boolean isTicket(Expression.Call call) {
        return types.hasTickets()
                && call.arguments().isEmpty()
                && body.place()
                        .member()
                        .filter(member -> types.mayClaim(member.method().name()) && isStoredByClaim(call))
                        .filter(member ->
                                body.types().of(call).map(types::isTicket).orElse(true)
                                        && new FreshValues(body.module())
                                                .repeated(new Mention(member, call))
                                                .isEmpty())
                        .isPresent();
    }

    private boolean isStoredByClaim(Expression.Call made) {
        BodySyntax syntax = body.types().syntax();
        return body.place().claims()
                || syntax.calls().stream()
                        .filter(call -> types.mayClaim(call.name()))
                        .flatMap(call -> call.arguments().stream())
                        .flatMap(syntax::ingredients)
                        .anyMatch(each -> each.span().equals(made.span()));
    }

    private Optional<Value> ofCallee(
            Expression.Call call, Callee callee, Optional<Value> object, List<Value> arguments, Value result) {
        if (callee.claims()) {
            boolean givesEpoch = objects.isUnmarkedRow(callee.result())
                    || types.isTicket(callee.result())
                    || (Names.unboxed(callee.result()).equals("int") && !results.isCount(callee));
            return givesEpoch ? Optional.of(Value.claim()) : Optional.of(result);
        }
        Set<Integer> foreign = foreignPositions(callee, object, arguments);
        StaticType type = resultType(call, callee);
        boolean mayBeEpoch = types.holdsEpoch(type.content().name())
                && (!foreign.isEmpty()
                        || types.mayClaim(callee.name())
                        || IntStream.range(0, arguments.size()).anyMatch(i -> objects.carries(callee, i)));
        if (body.module().methods().namedBodies(callee).isEmpty()) {
            return new Finders(body).isQuery(call, callee) && objects.carries(type)
                    ? foreign(call, type)
                    : Optional.empty();
        } else if (!(mayBeEpoch || objects.carries(type))
                || (result instanceof Value.Bean
                        && body.inlined().containsKey(call)
                        && foreignEpochs(callee, arguments).isEmpty())) {
            return Optional.empty();
        } else if (results.isForeign(callee, foreign) && !givesClaim(callee, arguments)) {
            return givenBy(foreign, object, arguments).or(() -> foreign(call, type));
        }
        return results.isClaim(callee, foreign)
                        && (mayBeEpoch || objects.isUnmarkedRow(type.content().name()))
                        && callee.epochs().isEmpty()
                        && arguments.stream()
                                .noneMatch(each -> each.origin("") instanceof Source.Unknown
                                        && objects.isUnmarkedRow(type.content().name()))
                ? Optional.of(Value.claim())
                : Optional.empty();
    }

    /** The summary knows nothing of a number that is passed for a parameter without an annotation. */
    private boolean givesClaim(Callee callee, List<Value> arguments) {
        return IntStream.range(
                        0, Math.min(arguments.size(), callee.parameterTypes().size()))
                .anyMatch(i -> !callee.epochs().contains(i)
                        && types.holdsEpoch(callee.parameterTypes().get(i))
                        && arguments.get(i).isClaim());
    }

    private Optional<Value> givenBy(Set<Integer> positions, Optional<Value> object, List<Value> arguments) {
        return positions.stream()
                .flatMap(index -> index == EpochResults.RECEIVER ? object.stream() : Stream.of(arguments.get(index)))
                .flatMap(each -> objects.foreign(each).stream())
                .findFirst()
                .map(Value.Plain::new);
    }

    /** Follows a foreign object through a library's containers and callbacks, and finds those that a library reads. */
    private Optional<Value> withoutBody(Expression.Call call, Optional<Value> receiver, List<Value> arguments) {
        StaticType type = body.types().type(call);
        StaticType content = type.content();
        if (body.place().claims()
                || (content.isKnown()
                        && !content.isAny()
                        && !content.isVariable()
                        && !objects.carries(type)
                        && !(type.isContainer() && types.holdsEpoch(content.name())))) {
            return Optional.empty();
        }
        Callbacks.Flow flow = Callbacks.flow(call.name());
        boolean keeps = flow == Callbacks.Flow.KEEP || flow == Callbacks.Flow.FILTER || flow == Callbacks.Flow.PEEK;
        List<Expression> callbacks =
                call.arguments().stream().filter(Finders::isCallback).toList();
        Stream<Value> parts = Stream.of();
        if (!body.callees().hasSource(call)) {
            parts = Stream.concat(
                    receiver
                            .filter(any -> callbacks.isEmpty() || keeps)
                            .filter(each -> !(each instanceof Value.Bean))
                            .stream(),
                    arguments.stream().filter(any -> flow == Callbacks.Flow.KEEP));
        }
        if (flow != Callbacks.Flow.FILTER && flow != Callbacks.Flow.PEEK) {
            parts = Stream.concat(parts, callbacks.stream().map(this::valueOf));
        }
        Finders finders = new Finders(body);
        return finders.replacedEpoch(call, arguments)
                .or(firstForeign(parts))
                .or(() -> finders.readsRows(call, this::valueOf) ? foreign(call, type) : Optional.empty());
    }

    private Supplier<Optional<Value>> firstForeign(Stream<Value> values) {
        return () -> values.flatMap(each -> objects.foreign(each).stream())
                .findFirst()
                .map(Value.Plain::new);
    }

    private Optional<Value> foreign(Expression.Call call, StaticType type) {
        StaticType content = type.arguments().stream()
                .filter(objects::carries)
                .findFirst()
                .orElse(type)
                .content();
        String name = content.isKnown() ? Names.simple(content.name()) : "row";
        return Optional.<Value>of(new Value.Plain(Origins.foreign(name, evaluator.written(call.span()))))
                .filter(any -> !body.place().claims());
    }

    private StaticType resultType(Expression.Call call, Callee callee) {
        StaticType type = body.types().type(call);
        return type.isKnown() ? type : StaticType.of(callee.result());
    }

    /** Records the arguments that the callee must not present. */
    private void hand(
            Expression.Call call,
            Callee callee,
            Optional<Value> object,
            List<Expression> written,
            List<Value> arguments) {
        // A private helper that has been evaluated with these arguments has shown what it does with them.
        if (callee.claims()
                || body.place().claims()
                || (body.inlined().containsKey(call)
                        && body.module()
                                .methods()
                                .declaration(callee)
                                .filter(Method::isPrivate)
                                .isPresent())) {
            return;
        }
        object.filter(each -> each.isForeign() && objects.carries(callee.owner()))
                .ifPresent(each -> body.handed()
                        .add(new MethodState.Handed(
                                callee, EpochResults.RECEIVER, body.seen(call.span()), each.origin(""))));
        for (int i = 0; i < arguments.size(); i++) {
            Value value = arguments.get(i);
            boolean isLost = objects.isUnmarkedRow(
                            body.types().type(written.get(i)).content().name())
                    && !EpochResults.isClaimed(value)
                    && !value.isNull()
                    && !(value instanceof Value.Bean bean && bean.entries().hasClaim());
            Optional<Source> source = objects.foreign(value)
                    .or(() -> Optional.<Source>of(new Source.Unknown()).filter(any -> isLost));
            if (source.isPresent() && objects.carries(callee, i)) {
                body.handed()
                        .add(new MethodState.Handed(
                                callee,
                                i,
                                evaluator.bound(value, written.get(i).span()).at(),
                                source.get()));
            }
        }
    }

    private Set<Integer> foreignPositions(Callee callee, Optional<Value> object, List<Value> arguments) {
        Set<Integer> positions = new TreeSet<>(foreignEpochs(callee, arguments));
        IntStream.range(0, arguments.size())
                .filter(i -> objects.foreign(arguments.get(i)).isPresent() && objects.carries(callee, i))
                .forEach(positions::add);
        object.flatMap(objects::foreign)
                .filter(any -> objects.carries(callee.owner()))
                .ifPresent(any -> positions.add(EpochResults.RECEIVER));
        return positions;
    }

    private static List<Integer> foreignEpochs(Callee callee, List<Value> arguments) {
        return callee.epochs().stream()
                .filter(index -> index < arguments.size()
                        && EpochObjects.asForeign(arguments.get(index).origin(""), "")
                                .isPresent())
                .toList();
    }

    private Value valueOf(Expression operand) {
        return values.getOrDefault(operand, Value.unknown());
    }
}
