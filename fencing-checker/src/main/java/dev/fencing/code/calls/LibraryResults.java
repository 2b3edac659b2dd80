package dev.fencing.code.calls;

import dev.fencing.code.library.Callbacks;
import dev.fencing.code.library.Containers;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.library.Operation;
import dev.fencing.code.tree.Expression;
import java.util.Optional;

/** Infers the result types of containers, repositories, sessions and generated builders. */
final class LibraryResults {

    private static final String BUILDER = "<builder>";

    private LibraryResults() {}

    static StaticType of(TypedBody body, Expression.Call call) {
        StaticType receiver = body.type(body.receiver(call));
        String name = call.name();
        StaticType first = call.arguments().isEmpty()
                ? StaticType.ANY
                : body.type(call.arguments().get(0));
        Optional<StaticType> stored = body.stored(receiver);
        if (stored.isPresent()) {
            return ManagedEntities.returnsEntity(name) ? stored.get() : StaticType.listOf(stored.get());
        } else if (ManagedEntities.isLockedLoad(receiver.name())) {
            return StaticType.listOf(receiver.element());
        } else if (name.equals("builder") || name.equals("toBuilder")) {
            return StaticType.of(BUILDER, receiver);
        } else if (receiver.name().equals(BUILDER)) {
            return name.equals("build") ? receiver.element() : receiver;
        } else if (name.equals("cast")) {
            return receiver.element();
        } else if (Containers.returnsArgument(name) || (name.equals("merge") && !receiver.isContainer())) {
            return first;
        } else if (Containers.isContainer(body.owner(call))) {
            boolean isStatic =
                    call.receiver().filter(each -> !BodySyntax.isTypeName(each)).isEmpty();
            return isStatic ? ofFactory(body, call, first) : ofContainer(body, call, receiver);
        }
        for (Operation operation : body.operations(call)) {
            if (operation instanceof Operation.Returns gives) {
                return StaticType.of(gives.type());
            }
        }
        Optional<StaticType> requested = call.arguments().stream()
                .map(body::type)
                .filter(type -> type.name().equals("java.lang.Class"))
                .map(StaticType::element)
                .findFirst();
        if (name.endsWith("Query") || name.equals("selectFrom") || name.endsWith("List") || name.endsWith("Multiple")) {
            return StaticType.listOf(requested.orElse(StaticType.ANY));
        } else if (name.equals("stream")) {
            return StaticType.listOf(receiver.element());
        }
        return requested.orElseGet(
                () -> receiver.equals(StaticType.ANY) || !receiver.arguments().isEmpty()
                        ? StaticType.ANY
                        : name.equals("submit")
                                ? StaticType.of("java.util.concurrent.Future", callbackResult(body, call, 0))
                                : callbackResult(body, call, call.arguments().size() - 1));
    }

    private static StaticType ofFactory(TypedBody body, Expression.Call call, StaticType first) {
        if (call.name().equals("max") || call.name().equals("min")) {
            return first.element();
        } else if (first.name().endsWith("[]")) {
            return StaticType.listOf(first.element());
        } else if (first.isContainer() && !call.name().equals("partition") && !Callbacks.wraps(call.name())) {
            return first;
        }
        return StaticType.of(
                body.owner(call), first.equals(StaticType.FOREIGN) ? callbackResult(body, call, 0) : first);
    }

    private static StaticType ofContainer(TypedBody body, Expression.Call call, StaticType container) {
        if (Containers.returnsElement(call.name(), call.arguments().size())) {
            return container.element();
        } else if (Callbacks.flow(call.name()) == Callbacks.Flow.MAP) {
            StaticType mapped = callbackResult(body, call, 0);
            return StaticType.of(container.name(), call.name().startsWith("flat") ? mapped.element() : mapped);
        } else if (call.name().equals("collect")
                && !call.arguments().isEmpty()
                && call.arguments().get(0) instanceof Expression.Call collector) {
            return collected(body, collector, container.element());
        }
        return switch (call.name()) {
            case "getKey" -> container.key();
            case "keySet" -> StaticType.listOf(container.key());
            case "values" -> StaticType.listOf(container.element());
            case "entrySet" -> StaticType.listOf(new StaticType("java.util.Map.Entry", container.arguments()));
            default -> Callbacks.flow(call.name()) == Callbacks.Flow.MEASURE ? StaticType.FOREIGN : container;
        };
    }

    private static StaticType collected(TypedBody body, Expression.Call collector, StaticType element) {
        if (collector.name().endsWith("Map")) {
            StaticType value = callbackResult(body, collector, 1);
            return StaticType.of("java.util.Map", StaticType.ANY, value.equals(StaticType.FOREIGN) ? element : value);
        }
        return collector.name().endsWith("ingBy")
                ? StaticType.of(
                        "java.util.Map",
                        StaticType.ANY,
                        StaticType.listOf(collector.arguments().size() == 1 ? element : StaticType.ANY))
                : StaticType.listOf(element);
    }

    private static StaticType callbackResult(TypedBody body, Expression.Call call, int position) {
        return call.arguments().stream()
                .skip(Math.max(0, position))
                .limit(1)
                .flatMap(each -> body.syntax().results(each).stream())
                .map(body::type)
                .filter(type -> !type.equals(StaticType.FOREIGN))
                .findFirst()
                .orElse(StaticType.FOREIGN);
    }
}
