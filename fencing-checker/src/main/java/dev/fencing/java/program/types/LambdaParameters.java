package dev.fencing.java.program.types;

import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.values.Callee;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Infers the parameter types of a lambda or method reference, and the method that it implements. */
public record LambdaParameters(BodyTypes types) {
    /** Returns the abstract method that a closure implements, if its interface is declared. */
    public Optional<Callee> implemented(Expression closure) {
        return abstractMethod(target(closure))
                .map(found -> types.module.methods().callee(found));
    }

    /** Returns the type of a parameter. */
    public StaticType type(Expression closure, int index) {
        Optional<StaticType> element = asElement(closure);
        StaticType target = element.orElseGet(() -> target(closure));
        StaticType declared = passed(Libraries.ALL.operations(target.name(), ""), index)
                .or(() -> abstractMethod(target)
                        .map(method -> types.generics.substitute(
                                types.callees().parameter(method, index),
                                types.generics.bindings(target, method.in()))))
                // The type arguments of a function list its parameters first.
                .orElseGet(() -> Names.simple(target.name()).matches(index == 0 ? "Long\\w+" : "ObjLong\\w+")
                        ? StaticType.of("long")
                        : target.argument(
                                target.name().endsWith("BinaryOperator") ? 0 : index - fixedParameters(target)));
        return declared.isAny() && element.isEmpty()
                ? types.syntax()
                        .consumer(closure)
                        .map(call -> byConvention(call, closure, index))
                        .orElse(StaticType.ANY)
                : declared;
    }

    /**
     * Returns the type of the elements if a closure is put into a collection, as in {@code Map.of(key, each -> …)}. It
     * is no callback of that call, so the collection's contents say nothing about its parameters.
     */
    private Optional<StaticType> asElement(Expression closure) {
        return types.syntax()
                .consumer(closure)
                .filter(call -> Containers.takesElement(call.name())
                        && !call.name().equals(BodySyntax.CONSTRUCTOR)
                        && Containers.isSynchronous(types.callees().receiverType(call)))
                .map(call -> types.isStatic(call)
                        ? explicitType(call).orElseGet(() -> target(call))
                        : types.callees().calledOn(call))
                .map(StaticType::element);
    }

    /** Returns the type that a factory is given in {@code Stream.<Rule>of(…)}. The tree does not keep it. */
    private Optional<StaticType> explicitType(Expression.Call call) {
        Span head = new Span(call.span().start(), call.arguments().get(0).span().start());
        String code = SourceText.compact(types.member().in().file(), head);
        int start = code.indexOf(".<");
        return start < 0
                ? Optional.empty()
                : Optional.of(new TypeScope(types.module, types.member())
                        .resolve(types.callees().receiverType(call)
                                + code.substring(start + 1, code.lastIndexOf('>') + 1)));
    }

    /** Returns the type that a closure returns. */
    StaticType result(Expression closure) {
        return types.syntax().results(closure).stream()
                .map(types::type)
                .filter(type -> !type.equals(StaticType.FOREIGN))
                .findFirst()
                .orElse(StaticType.FOREIGN);
    }

    /** Returns the type that the context of an expression expects. */
    public StaticType target(Expression value) {
        BodySyntax syntax = types.syntax();
        Object context = syntax.container(value).orElse(value);
        if (context instanceof Statement.Local || context instanceof Field) {
            return syntax.declaredBy(context).isInferred() ? StaticType.ANY : types.type(syntax.declaredBy(context));
        } else if (context instanceof Expression.Assignment || context instanceof Expression.Cast) {
            return types.type((Expression) context);
        } else if (context instanceof Expression.Conditional choice
                && syntax.container(choice).isPresent()) {
            return target(choice);
        } else if (context instanceof Statement.Return
                && syntax.function(context).orElse(null) instanceof Method method) {
            return new TypeScope(types.module, types.member()).result(method);
        }
        // The overloads of a library often differ only in their callback, so its tables decide instead.
        return syntax.consumer(value)
                .flatMap(call -> types.callees()
                        .of(call)
                        .or(() -> types.callees().constructor(call))
                        .filter(callee -> !Libraries.ALL.knows(callee.owner()))
                        .flatMap(types.module.methods()::signature)
                        .map(method -> types.callees()
                                .specialize(
                                        types.callees().parameter(method, BodySyntax.position(call.arguments(), value)),
                                        method,
                                        call,
                                        false)))
                .orElse(StaticType.ANY);
    }

    /**
     * A callback receives what the library tables say, instances of a class literal in the call, or the receiver's
     * elements.
     */
    private StaticType byConvention(Expression.Call call, Expression closure, int index) {
        List<Operation> operations = types.callees().lookUp(call);
        if (operations.stream().anyMatch(Operation.Runs.class::isInstance)
                && BodySyntax.position(call.arguments(), closure) > 0) {
            // In batchUpdate(sql, items, size, setter), the setter receives the statement and an item.
            return index == 1 && call.name().startsWith("batch")
                    ? types.type(call.arguments().get(1)).element()
                    : StaticType.FOREIGN;
        }
        Optional<StaticType> listed = passed(operations, index)
                .or(() -> types.classes(call.arguments()).stream()
                        .skip(index)
                        .findFirst()
                        .map(StaticType::guess));
        if (listed.isPresent() || Callbacks.flow(call.name()) == Callbacks.Flow.STORE) {
            return listed.orElse(StaticType.ANY);
        } else if (types.isStatic(call)
                && (Containers.isContainer(types.callees().receiverType(call))
                        || (call.arguments().size() == 1
                                && index == 0
                                && types.syntax().consumer(call).isPresent()))) {
            // A collector, a comparator or a wrapped callback takes the elements of the stream to which it is passed.
            return type(call, 0);
        }
        StaticType receiver = types.type(types.receiver(call));
        if (receiver.equals(StaticType.FOREIGN)) {
            return receiver;
        }
        return !(closure instanceof Expression.Lambda lambda)
                ? input(receiver)
                : lambda.parameters().size() <= receiver.arguments().size()
                                || (index == 0 && Callbacks.flow(call.name()) != Callbacks.Flow.AGGREGATE)
                        ? receiver.argument(index)
                        : receiver.element().guess();
    }

    /** The one input of a method reference stands for both a map's key and its value, and either may be an object. */
    private static StaticType input(StaticType container) {
        StaticType key = container.argument(0);
        if (!Containers.isKeyed(container.name()) || !key.isKnown() || Containers.isValue(key.name())) {
            return container.element();
        }
        return Containers.isValue(container.element().name()) ? key : StaticType.ANY;
    }

    /** Returns how many leading parameters of a library's callback have a fixed type rather than a type argument. */
    private static int fixedParameters(StaticType callback) {
        return (int) Libraries.ALL.operations(callback.name(), "").stream()
                .filter(Operation.Passes.class::isInstance)
                .count();
    }

    private static Optional<StaticType> passed(List<Operation> operations, int index) {
        return operations.stream()
                .flatMap(each -> each instanceof Operation.Passes passes
                        ? Stream.of(StaticType.of(passes.type()))
                        : Stream.empty())
                .skip(index)
                .findFirst();
    }

    private Optional<Member> abstractMethod(StaticType type) {
        List<Member> open = types.module.signature(type.name()).stream()
                .flatMap(Known::methods)
                .filter(method -> !method.hasBody())
                .toList();
        return open.size() == 1 ? Optional.of(open.get(0)) : Optional.empty();
    }
}
