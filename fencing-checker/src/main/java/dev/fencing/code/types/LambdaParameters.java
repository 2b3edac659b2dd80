package dev.fencing.code.types;

import dev.fencing.code.library.Libraries;
import dev.fencing.code.library.Operation;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.TypeVariables;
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
public final class LambdaParameters {

    /**
     * What is known of it.
     *
     * @param types those of its parameters; empty if nothing tells, and an empty name for one that may be any
     * @param method the one method without code of an interface among the sources
     */
    public record Purpose(List<String> types, Optional<Callee> method) {

        public static final Purpose UNKNOWN = new Purpose(List.of(), Optional.empty());
    }

    private static final String ANY = "";

    /** Of these, a lambda is not given what the receiver holds: it is held itself. */
    private static final Set<String> KEEPING =
            Set.of("add", "addFirst", "addLast", "offer", "offerFirst", "offerLast", "push", "put");

    private final MethodState body;
    private final TypeResolver resolver;
    private final TypeVariables variables;

    public LambdaParameters(MethodState body, TypeResolver resolver) {
        this.body = body;
        this.resolver = resolver;
        this.variables = body.module().variables();
    }

    /** That of a lambda that is kept as a type, as written here. */
    public Purpose ofType(WrittenType type) {
        return of(type, body.place().scope());
    }

    /** That of a lambda that is passed for a parameter of a method or constructor among the sources. */
    public Purpose ofParameter(Optional<Parameter> parameter, Optional<Callee> taker) {
        Optional<Known> in = taker.flatMap(callee -> body.module().type(callee.owner()));
        if (parameter.isEmpty() || in.isEmpty()) {
            return Purpose.UNKNOWN;
        }
        Optional<Method> method = in.get().type().methods().stream()
                .filter(each -> each.parameters().contains(parameter.get()))
                .findFirst();
        WrittenType type =
                new WrittenType(parameter.get().type(), parameter.get().arguments());
        return of(type, new Scope(in.get(), method));
    }

    /**
     * That of a lambda that is passed to a method. If nothing else tells, it is given an object of the class that is
     * passed with it, or what the method's receiver holds.
     *
     * @param declared what the parameter says that it is passed for
     */
    public Purpose ofArgument(Expression.Call call, Purpose declared, List<Operation> operations) {
        List<String> passed = declared.types().isEmpty() ? passed(operations) : declared.types();
        if (!passed.isEmpty()) {
            return new Purpose(passed, declared.method());
        }
        if (KEEPING.contains(call.name())) {
            return new Purpose(List.of(), declared.method());
        }
        List<String> classes = resolver.elementTypes().named(call.arguments());
        List<String> types = classes.isEmpty()
                ? call.receiver().map(resolver.elementTypes()::of).orElse(List.of())
                : classes;
        return new Purpose(types, declared.method());
    }

    private Purpose of(WrittenType taker, Scope scope) {
        WrittenType type = variables.qualified(taker, scope.in());
        Optional<Known> in = body.module().type(type.name());
        Optional<Method> method = in.flatMap(LambdaParameters::open);
        List<String> types = in
                .map(known -> method.map(open -> ofInterface(known, open, type.arguments()))
                        .orElse(List.of()))
                .orElseGet(() -> ofLibrary(type))
                .stream()
                .map(each -> variables.erased(each, scope))
                .map(each -> each.equals(Names.OBJECT) || each.equals(WrittenType.ANY) ? ANY : each)
                .toList();
        return new Purpose(
                types.stream().allMatch(ANY::equals) ? List.of() : types,
                method.map(open -> body.module().methods().callee(in.get(), open)));
    }

    /** Functions name what they take in its order, then what they give. */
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
                .map(each -> variables.qualified(new WrittenType(each.type(), each.arguments()), in))
                .map(each -> variables.filledIn(each, in, arguments).name())
                .toList();
    }
}
