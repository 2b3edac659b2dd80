package dev.fencing.code.types;

import dev.fencing.code.library.Libraries;
import dev.fencing.code.library.Operation;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.TypeVariables.Scope;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.WrittenType;
import dev.fencing.code.value.Callee;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Infers the parameter types of a lambda and the method that it implements. */
public record LambdaParameters(MethodState body, TypeResolver resolver) {

    /**
     * The target type of a lambda.
     *
     * @param types its parameter types, if any are known; an unknown one is an empty string
     * @param method the abstract method of an interface among the sources
     */
    public record LambdaTarget(List<String> types, Optional<Callee> method) {

        public static final LambdaTarget UNKNOWN = new LambdaTarget(List.of(), Optional.empty());
    }

    private static final String ANY = "";

    /** Methods that store a lambda instead of calling it with their elements. */
    private static final Set<String> KEEPING =
            Set.of("add", "addFirst", "addLast", "offer", "offerFirst", "offerLast", "push", "put");

    /** Returns the target of a lambda that is assigned to a type. */
    public LambdaTarget ofType(WrittenType type) {
        return of(type, body.place().scope());
    }

    /** Returns the target of a lambda that is passed to a parameter with source. */
    public LambdaTarget ofParameter(Optional<Parameter> parameter, Optional<Callee> taker) {
        Optional<Known> in = taker.flatMap(callee -> body.module().type(callee.owner()));
        if (parameter.isEmpty() || in.isEmpty()) {
            return LambdaTarget.UNKNOWN;
        }
        Optional<Method> method = taker.flatMap(body.module().methods()::declaration);
        WrittenType type =
                new WrittenType(parameter.get().type(), parameter.get().arguments());
        return of(type, new Scope(in.get(), method));
    }

    /**
     * Returns the target of a lambda argument. Without a declared one, it receives instances of a class literal in the
     * call, or the receiver's elements.
     */
    public LambdaTarget ofArgument(Expression.Call call, LambdaTarget declared, List<Operation> operations) {
        List<String> passed = declared.types().isEmpty() ? passed(operations) : declared.types();
        if (!passed.isEmpty()) {
            return new LambdaTarget(passed, declared.method());
        }
        if (KEEPING.contains(call.name())) {
            return new LambdaTarget(List.of(), declared.method());
        }
        List<String> classes = resolver.elementTypes().named(call.arguments());
        List<String> types = classes.isEmpty()
                ? call.receiver().map(resolver.elementTypes()::of).orElse(List.of())
                : classes;
        return new LambdaTarget(types, declared.method());
    }

    private LambdaTarget of(WrittenType taker, Scope scope) {
        WrittenType type = body.module().variables().qualified(taker, scope.in());
        Optional<Known> in = body.module().type(type.name());
        Optional<Method> method = in.flatMap(LambdaParameters::open);
        List<String> types = in
                .map(known -> method.map(open -> ofInterface(known, open, type.arguments()))
                        .orElse(List.of()))
                .orElseGet(() -> ofLibrary(type))
                .stream()
                .map(each -> body.module().variables().erased(each, scope))
                .map(each -> each.equals(Names.OBJECT) || each.equals(WrittenType.ANY) ? ANY : each)
                .toList();
        return new LambdaTarget(
                types.stream().allMatch(ANY::equals) ? List.of() : types,
                method.map(open -> body.module().methods().callee(in.get(), open)));
    }

    /** The type arguments of a function list its parameters first. */
    private static List<String> ofLibrary(WrittenType type) {
        List<String> passed = passed(Libraries.ALL.operations(type.name(), ""));
        if (!passed.isEmpty()) {
            return passed;
        }
        return type.name().endsWith("BinaryOperator") && !type.arguments().isEmpty()
                ? Collections.nCopies(2, type.arguments().get(0))
                : type.arguments();
    }

    private static List<String> passed(List<Operation> operations) {
        return operations.stream()
                .filter(Operation.Passes.class::isInstance)
                .map(operation -> ((Operation.Passes) operation).type())
                .toList();
    }

    /** The one method of an interface that has no code. */
    private static Optional<Method> open(Known in) {
        List<Method> open = in.type().methods().stream()
                .filter(method -> method.body().isEmpty())
                .toList();
        return open.size() == 1 ? Optional.of(open.get(0)) : Optional.empty();
    }

    private List<String> ofInterface(Known in, Method open, List<String> arguments) {
        return open.parameters().stream()
                .map(each -> body.module().variables().qualified(new WrittenType(each.type(), each.arguments()), in))
                .map(each ->
                        body.module().variables().filledIn(each, in, arguments).name())
                .toList();
    }
}
