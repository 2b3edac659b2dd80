package dev.fencing.java.program.types;

import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.stream.Stream;

/** Bytecode has no type arguments for local variables, so in Kotlin they follow from what the code stores there. */
record ErasedLocals(BodyTypes types) {

    /** Returns what a value, or each of its elements, comes from in the code of an inlined loop or a branch. */
    List<Expression> sources(Expression value) {
        if (value instanceof Expression.Cast cast) {
            return List.of(cast.value());
        } else if (value instanceof Expression.Call call) {
            return call.name().equals("iterator") || call.name().equals("next")
                    ? List.of(types.receiver(call))
                    : List.of();
        }
        return types
                .syntax()
                .variable(value)
                .filter(variable -> variable.declaration() instanceof Statement.Local)
                .stream()
                .flatMap(variable -> Stream.concat(
                        assigned(variable),
                        additions(variable)
                                .filter(any -> types.type(value).isContainer())
                                .map(ErasedLocals::last)))
                .toList();
    }

    /** The result of {@code listOf(a, b)} or {@code a + b} must not get the class of its first part alone. */
    StaticType ofParts(Expression.Call call, StaticType type) {
        if (!type.isContainer()
                || !(call.name().equals("plus") || call.name().matches("of|\\w+Of(?:NotNull)?"))
                || !types.isStatic(call)) {
            return type;
        }
        long classes = call.arguments().stream()
                .map(each -> types.type(each).content().name())
                .filter(each -> types.module.type(each).isPresent())
                .distinct()
                .count();
        return classes > 1
                        && types.module.type(types.callees().receiverType(call)).isEmpty()
                ? type.with(List.of())
                : type;
    }

    /** Returns the type with its elements, if all that is stored has one class. */
    StaticType complete(LocalVariable variable, StaticType type) {
        if (!KotlinLibrary.isGeneric(type.name())
                || !type.isContainer()
                || (!type.element().isAny() && additions(variable).findAny().isEmpty())
                || !(variable.declaration() instanceof Statement.Local)) {
            return type;
        }
        List<StaticType> elements = Stream.of(
                        declaredByCallees(variable),
                        assigned(variable).map(each -> types.type(each).element()),
                        additions(variable)
                                .map(call -> call.name().endsWith("All")
                                        ? types.type(last(call)).element()
                                        : types.type(last(call))))
                .flatMap(each -> each)
                .distinct()
                .toList();
        return elements.isEmpty() || elements.equals(List.of(type.element()))
                ? type
                : elements.stream()
                                                .map(each -> each.content().name())
                                                .distinct()
                                                .count()
                                        > 1
                                || !elements.get(0).isKnown()
                        ? type.with(List.of())
                        : type.with(type.name().endsWith("Map") ? List.of(StaticType.ANY, elements.get(0)) : elements);
    }

    private Stream<Expression> assigned(LocalVariable variable) {
        return types.syntax().sources().assigned(variable).stream().filter(each -> !isEmpty(each));
    }

    /** A function that is given the container may add whatever its parameter allows. */
    private Stream<StaticType> declaredByCallees(LocalVariable variable) {
        BodySyntax syntax = types.syntax();
        return syntax.uses(variable.declaration()).stream()
                .flatMap(use -> syntax.consumer(use).stream()
                        .flatMap(call -> namesakes(call)
                                .flatMap(callee -> callee.method().parameters().stream()
                                        .skip(BodySyntax.position(call.arguments(), use))
                                        .limit(1)
                                        .map(each -> new TypeScope(types.module, callee)
                                                .resolve(each)
                                                .element()))))
                .filter(each -> !each.isVariable());
    }

    /** To choose among overloads would need the very type that is being inferred. */
    private Stream<Member> namesakes(Expression.Call call) {
        return types.module
                .hierarchyOf(types.type(types.receiver(call)).name())
                .flatMap(in ->
                        types.module.methods().of(in, call.name()).stream().map(method -> new Member(in, method)));
    }

    /** Returns the uses of a variable, and of those to which it is assigned. */
    private Stream<Expression> uses(LocalVariable variable) {
        BodySyntax syntax = types.syntax();
        return syntax.uses(variable.declaration()).stream()
                .flatMap(use -> Stream.concat(Stream.of(use), syntax.usesOfCopy(use).stream()));
    }

    private boolean isEmpty(Expression value) {
        if (value instanceof Expression.New created) {
            return Containers.isContainer(created.type())
                    && created.arguments().stream()
                            .noneMatch(each -> types.type(each).isContainer());
        }
        return Trees.isLiteral(value, "null")
                || (value instanceof Expression.Call call
                        && call.name().equals("of")
                        && call.arguments().isEmpty());
    }

    private Stream<Expression.Call> additions(LocalVariable variable) {
        BodySyntax syntax = types.syntax();
        return uses(variable)
                .flatMap(use -> syntax.calledOn(use).stream())
                .filter(call -> Containers.stores(call.name())
                        && !call.name().matches("set.+")
                        && !call.arguments().isEmpty());
    }

    private static Expression last(Expression.Call call) {
        return call.arguments().get(call.arguments().size() - 1);
    }
}
