package dev.fencing.java.program.types;

import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.UpdatableRecords;
import dev.fencing.java.program.mapping.StoredRecords;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Infers the types of members that have no usable declaration: those of containers, repositories, sessions and
 * generated classes.
 */
record LibraryResults(BodyTypes types) {
    /** Returns the type that the library tables list for a method or field. */
    Optional<StaticType> listed(Expression access) {
        StaticType receiver = types.type(types.receiver(access));
        String name = access instanceof Expression.Call call ? call.name() : Trees.nameOf(access);
        if (types.module.hasSupertype(receiver.name(), each -> LibraryTypes.isFieldOfItself(each, name))) {
            Repositories repositories = new Repositories(types.module);
            return passedToLibrary(receiver)
                    .filter(each -> types.module.type(each.name()).orElseThrow().isInterface())
                    .filter(each -> hasUsedMethod(each, access)
                            || (repositories.entity(each).isPresent() && !repositories.isAssumed(each.name())))
                    .findFirst()
                    .or(() -> Optional.of(receiver));
        } else if (!(access instanceof Expression.Call)) {
            return Libraries.typeOfField(receiver.name(), name).map(StaticType::of);
        }
        return types.callees().lookUp(types.syntax().asCall(access)).stream()
                .flatMap(each -> each instanceof Operation.Returns result
                        ? Stream.of(StaticType.of(
                                result.type(),
                                result.arguments().stream().map(StaticType::of).toArray(StaticType[]::new)))
                        : Stream.empty())
                .map(type ->
                        type.isContainer() && !receiver.arguments().isEmpty() ? type.with(receiver.arguments()) : type)
                .findFirst()
                .or(() -> mappedRows(types.syntax().asCall(access), receiver));
    }

    /** Returns the type that the name of an undeclared field or getter suggests. */
    Optional<StaticType> byName(Expression access, String name) {
        boolean inherited = Trees.isItself(types.receiver(access))
                && types.module.withSupertypes(types.member().className()).stream()
                        .anyMatch(type -> types.module.type(type).isEmpty());
        return (inherited ? LibraryTypes.typeInherited(name) : LibraryTypes.typeCalled(name))
                .map(StaticType::of)
                // In a class that extends a missing Service<OrderDao>, dao.expire() may be the method of OrderDao.
                .or(() ->
                        !inherited || types.callees().isComplete(types.member().className())
                                ? Optional.empty()
                                : passedToLibrary(types.type(types.receiver(access)))
                                        .filter(each -> hasUsedMethod(each, access))
                                        .findFirst()
                                        .map(StaticType::guess));
    }

    /** Returns the types of the sources that a class gives as arguments to its supertypes without source. */
    private Stream<StaticType> passedToLibrary(StaticType heir) {
        return types.module.withSupertypes(heir.name()).stream()
                .filter(each -> types.module.type(each).isEmpty())
                .flatMap(base -> types.generics.arguments(heir, base).stream())
                .filter(each -> types.module.type(each.name()).isPresent());
    }

    /** Whether a type has the method that is called on a value. */
    private boolean hasUsedMethod(StaticType type, Expression value) {
        return types.syntax().isQualifier(value)
                && types.syntax().container(value).orElse(null) instanceof Expression use
                && types.module
                        .hierarchyOf(type.name())
                        .anyMatch(in -> !types.module
                                .methods()
                                .of(in, Trees.methodOf(use))
                                .isEmpty());
    }

    StaticType of(Expression.Call call) {
        StaticType receiver = types.type(types.receiver(call));
        String name = call.name();
        StaticType first = call.arguments().isEmpty()
                ? StaticType.ANY
                : types.type(call.arguments().get(0));
        Optional<StaticType> special = generatedRecord(call)
                .or(() -> call.arguments().isEmpty() ? byName(call, name) : Optional.empty())
                .or(() -> UpdatableRecords.returnsSame(name) && StoredRecords.isOne(receiver.name(), types.module)
                        ? Optional.of(receiver)
                        : Optional.empty())
                .or(() -> new Repositories(types.module)
                        .entity(receiver)
                        .map(row -> ManagedEntities.returnsEntity(name) ? row.guess() : StaticType.listOf(row)))
                .or(() -> new Repositories(types.module).found(types.callees().calledOn(call), name))
                .or(() -> types.builtBy(types.receiver(call))
                        .map(built -> name.equals("build") ? StaticType.of(built) : receiver));
        if (special.isPresent()) {
            return special.get();
        } else if (ManagedEntities.isLockedLoad(receiver.name())) {
            return StaticType.listOf(receiver.element());
        } else if (name.equals("builder") || name.equals("toBuilder") || name.equals("newBuilder")) {
            return StaticType.of(receiver.name() + "." + Names.simple(receiver.name()) + "Builder")
                    .guess();
        } else if (name.equals("cast")
                || (name.equals("newInstance") && !receiver.arguments().isEmpty())) {
            return receiver.element();
        } else if (Containers.returnsArgument(name) || (name.equals("merge") && !receiver.isContainer())) {
            return first;
        }
        String owner = types.callees().receiverType(call);
        if (Containers.isContainer(owner)) {
            // List::stream is called on its input, while List::of wraps it.
            if (types.syntax().isReference(call)
                    && types.isStatic(call)
                    && first.isContainer()
                    && types.module.isSubtype(first.name(), owner)
                    && !Containers.stores(name)) {
                return ofContainer(call, first);
            }
            return types.isStatic(call) ? ofFactory(call, owner, first) : ofContainer(call, receiver);
        }
        Optional<StaticType> requested =
                types.classes(call.arguments()).stream().findFirst();
        if (name.endsWith("Query")
                || name.equals("selectFrom")
                || name.endsWith("List")
                || name.endsWith("Multiple")
                || name.equals("stream")) {
            return StaticType.listOf(requested.orElse(receiver.element()));
        } else if (requested.isPresent()) {
            // The result is an instance of the class, or a query for such instances.
            return Callbacks.looksUpByClass(name)
                    ? requested.get()
                    : requested.get().with(List.of(requested.get())).guess();
        } else if (call.receiver().isPresent()
                && (receiver.isAny() || !receiver.arguments().isEmpty())) {
            return ofContainer(call, StaticType.ANY.with(receiver.arguments()));
        } else if (name.equals("submit")) {
            return StaticType.of("java.util.concurrent.Future", callbackResult(call, 0))
                    .guess();
        } else if (types.isStatic(call) && call.arguments().size() == 1 && first.isKnown()) {
            return StaticType.FOREIGN.with(Callbacks.wraps(name) ? List.of(first) : first.arguments());
        }
        StaticType result = callbackResult(call, call.arguments().size() - 1);
        if (Callbacks.flow(name) == Callbacks.Flow.MAP) {
            return result;
        }
        // With a comparator or a predicate, the method returns elements of its first argument.
        boolean selects = first.isContainer()
                && (result.name().equals("int") || result.name().equals("boolean"));
        return selects ? StaticType.FOREIGN : result.guess();
    }

    /** A template returns a list for a row mapper, which differs from an extractor by its second parameter. */
    private Optional<StaticType> mappedRows(Expression.Call call, StaticType template) {
        if (!call.name().equals("query") || !template.name().matches(".*Jdbc(Template|Operations)")) {
            return Optional.empty();
        }
        return call.arguments().stream()
                .filter(each -> each instanceof Expression.Lambda lambda
                        ? lambda.parameters().size() == 2
                        : each instanceof Expression.Reference
                                && types.callees()
                                        .of(types.syntax().asCall(each))
                                        .filter(callee ->
                                                callee.parameterTypes().size() == 2)
                                        .isPresent())
                .findFirst()
                .map(mapper -> StaticType.listOf(new LambdaParameters(types).result(mapper)));
    }

    /** Recognises {@code newRecord(STOCK)} and {@code selectFrom(STOCK)}, whose generated classes may be missing. */
    private Optional<StaticType> generatedRecord(Expression.Call call) {
        if (call.arguments().isEmpty() && !call.name().equals("newRecord")) {
            return Optional.empty();
        }
        Expression table = call.arguments().isEmpty()
                ? types.receiver(call)
                : call.arguments().get(0);
        boolean many = LibraryTypes.returnsRecords(call.name(), true);
        return Optional.of(Trees.nameOf(table))
                .filter(name -> (many
                                || LibraryTypes.returnsRecords(call.name(), false)
                                || call.name().equals("into"))
                        && name.matches("\\p{Lu}[\\p{Lu}\\p{Digit}_]*")
                        && !types.hasType(table, Names::isTextType))
                .map(name -> StaticType.of(StoredRecords.named(name)))
                .map(row -> many ? StaticType.listOf(row) : row);
    }

    private StaticType ofFactory(Expression.Call call, String owner, StaticType first) {
        if (call.name().equals("max") || call.name().equals("min")) {
            return first.element();
        } else if (first.name().endsWith("[]")) {
            return StaticType.listOf(first.element());
        } else if (first.isContainer() && !call.name().equals("partition") && !Callbacks.wraps(call.name())) {
            return first.guess();
        } else if (owner.endsWith("Map") && call.arguments().size() > 1) {
            return StaticType.of(owner, first, types.type(call.arguments().get(1)))
                    .guess();
        }
        return StaticType.of(owner, first.equals(StaticType.FOREIGN) ? callbackResult(call, 0) : first)
                .guess();
    }

    /** A method that is not known is assumed to keep the elements. */
    private StaticType ofContainer(Expression.Call call, StaticType container) {
        if (Containers.returnsElement(call.name(), call.arguments().size())) {
            return container.element();
        } else if (Callbacks.flow(call.name()) == Callbacks.Flow.MAP) {
            StaticType mapped = callbackResult(call, 0);
            return container
                    .with(List.of(Containers.flattens(call.name()) ? mapped.element() : mapped))
                    .guess();
        } else if (call.name().equals("collect")
                && !call.arguments().isEmpty()
                && call.arguments().get(0) instanceof Expression.Call collector) {
            return collected(collector, container.element());
        }
        return switch (call.name()) {
            case "getKey" -> container.argument(0);
            case "keySet" -> StaticType.listOf(container.argument(0));
            case "values" -> StaticType.listOf(container.element());
            case "entrySet" ->
                StaticType.listOf(StaticType.of("java.util.Map.Entry").with(container.arguments()));
            default ->
                switch (Callbacks.flow(call.name())) {
                    case MEASURE -> StaticType.FOREIGN;
                    case KEEP, FILTER, PEEK -> container.guess();
                    // A token is trusted as an epoch, so an assumption is not enough for it.
                    default ->
                        container
                                .with(container.arguments().stream()
                                        .map(each -> !Names.isToken(each.name())
                                                        || call.arguments().stream()
                                                                .allMatch(Expression.Value.class::isInstance)
                                                ? each
                                                : each.guess())
                                        .toList())
                                .guess();
                };
        };
    }

    private StaticType collected(Expression.Call collector, StaticType element) {
        if (collector.name().endsWith("Map")) {
            StaticType value = callbackResult(collector, 1);
            return StaticType.of("java.util.Map", StaticType.ANY, value.equals(StaticType.FOREIGN) ? element : value);
        }
        return collector.name().endsWith("ingBy")
                ? StaticType.of(
                        "java.util.Map",
                        StaticType.ANY,
                        StaticType.listOf(collector.arguments().size() == 1 ? element : StaticType.ANY))
                : StaticType.listOf(element);
    }

    private StaticType callbackResult(Expression.Call call, int position) {
        return position >= 0 && position < call.arguments().size()
                ? new LambdaParameters(types).result(call.arguments().get(position))
                : StaticType.FOREIGN;
    }
}
