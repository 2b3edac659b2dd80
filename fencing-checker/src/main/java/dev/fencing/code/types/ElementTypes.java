package dev.fencing.code.types;

import dev.fencing.code.library.Callbacks;
import dev.fencing.code.library.Libraries;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.types.Repositories.Rows;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.Variable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves the element types of collections, optionals and queries. A call is assumed to keep those of its receiver
 * unless it declares others.
 */
public record ElementTypes(MethodState body, TypeResolver resolver) {

    private static final int MAX_CHAIN = 20;

    /** Methods that return one element of their receiver, or one value of a map. */
    private static final Set<String> ELEMENT_GETTERS = Set.of(
            "get",
            "getOrDefault",
            "computeIfAbsent",
            "remove",
            "getFirst",
            "getLast",
            "next",
            "peek",
            "poll",
            "take",
            "element",
            "orElse",
            "orElseGet",
            "orElseThrow",
            "getAcquire",
            "getPlain",
            "join",
            "getNow",
            "call",
            "apply",
            "getValue",
            "getObject",
            "getIfAvailable",
            "getIfUnique");

    /** Qualified names, as far as anything is known. */
    public List<String> of(Expression expression) {
        Optional<Expression> at = Optional.of(expression);
        boolean values = false;
        for (int i = 0; i < MAX_CHAIN && at.isPresent(); i++) {
            List<String> own = own(at.get());
            if (!own.isEmpty()) {
                return values ? own.subList(own.size() - 1, own.size()) : own;
            }
            values |= at.get() instanceof Expression.Call call && call.name().equals("values");
            at = at.get() instanceof Expression.Call call ? holder(call) : Optional.empty();
        }
        return List.of();
    }

    /** Returns the source of a call's elements: its receiver, or the argument of {@code Flux.fromIterable(skus)}. */
    private Optional<Expression> holder(Expression.Call call) {
        boolean ofType = call.receiver().flatMap(resolver.types()::named).isPresent();
        return ofType && call.arguments().size() == 1
                ? Optional.of(call.arguments().get(0)).filter(each -> !(each instanceof Expression.Lambda))
                : call.receiver();
    }

    /** Returns the type of an element that a method takes from a container, if it is a type that the analysis knows. */
    Optional<String> oneOf(String asked, Expression holder) {
        List<String> held = ELEMENT_GETTERS.contains(asked) ? of(holder) : List.of();
        return held.stream()
                .skip(Math.max(0, held.size() - 1))
                .filter(type -> Names.isToken(type)
                        || ((body.module().type(type).isPresent() || Libraries.ALL.knows(type)) && !isMapped(holder))
                        || Repositories.isWriter(type, body.module()))
                .findFirst();
    }

    private List<String> own(Expression expression) {
        if (expression instanceof Expression.New made) {
            return named(made.arguments());
        }
        if (expression instanceof Expression.Call call) {
            return ofCall(call);
        }
        if (expression instanceof Expression.Select select && !Trees.isItself(select.target())) {
            return resolver.types()
                    .of(select.target())
                    .or(() -> resolver.types().named(select.target()))
                    .flatMap(owner -> body.module().field(owner, select.name()))
                    .map(this::ofField)
                    .orElse(List.of());
        }
        return body.variables()
                .find(expression)
                .map(Variable::arguments)
                .or(() -> resolver.types().ownField(expression).map(this::ofField))
                .orElse(List.of());
    }

    private List<String> ofField(KnownField field) {
        return body.module()
                .variables()
                .ofField(field, body.place().scope())
                .type()
                .arguments();
    }

    /** The types whose classes are among arguments. */
    public List<String> named(List<Expression> arguments) {
        return arguments.stream()
                .flatMap(each -> each instanceof Expression.ClassLiteral literal
                        ? Stream.of(body.qualified(literal.type()))
                        : classIn(each))
                .toList();
    }

    /** Returns {@code T} for a {@code Class<T>}. */
    private Stream<String> classIn(Expression expression) {
        boolean isClass = (expression instanceof Expression.Name || expression instanceof Expression.Select)
                && resolver.types()
                        .of(expression)
                        .filter("java.lang.Class"::equals)
                        .isPresent();
        return isClass ? own(expression).stream() : Stream.empty();
    }

    /** Returns the types that an expression of type {@code Class} may denote. */
    public Set<String> ofClass(Expression expression) {
        return named(List.of(expression)).stream()
                .flatMap(type -> body
                        .module()
                        .variables()
                        .possibleTypes(type, body.place().scope())
                        .stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private List<String> ofCall(Expression.Call call) {
        List<String> classes = named(call.arguments());
        if (!classes.isEmpty()) {
            return classes;
        }
        if ((Callbacks.wraps(call.name()) || call.name().equals("map"))
                && call.arguments().size() == 1) {
            Expression argument = call.arguments().get(0);
            Optional<String> content = (call.name().equals("map")
                            ? resultOf(argument)
                            : resolver.types().of(argument))
                    .filter(type -> body.module().type(type).isPresent());
            if (content.isPresent()) {
                return List.of(content.get());
            }
        }
        Optional<String> record = RecordTypes.many(call, resolver.types());
        if (record.isPresent()) {
            return List.of(record.get());
        }
        Optional<Callee> callee = resolver.callees().callee(call);
        Optional<Known> in = callee.flatMap(found -> body.module().type(found.owner()));
        List<String> result = callee.flatMap(body.module().methods()::declaration)
                .map(Method::resultArguments)
                .orElse(List.of());
        if (!result.isEmpty()) {
            return result.stream()
                    .map(each -> body.module().qualified(each, in.orElseThrow()))
                    .toList();
        }
        Optional<KnownField> got =
                callee.isPresent() ? Optional.empty() : new GeneratedMethods(body.module(), resolver).field(call);
        if (got.isPresent()) {
            return ofField(got.get());
        }
        return call.receiver()
                .flatMap(receiver -> new Repositories(body.module()).of(receiver, body, resolver))
                .filter(Rows::sure)
                .map(rows -> List.copyOf(rows.types()))
                .orElse(List.of());
    }

    /** Whether a callback in the chain may have changed the element type. */
    private static boolean isMapped(Expression holder) {
        return Trees.find(holder, Expression.Call.class)
                .anyMatch(call -> Callbacks.flow(call.name()) == Callbacks.Flow.MAP);
    }

    /** Returns the result type of {@code Job::token} or {@code job -> job.token()}. */
    private Optional<String> resultOf(Expression function) {
        if (function instanceof Expression.Reference getter) {
            return resolver.types()
                    .named(getter.target())
                    .flatMap(type -> body.module().methods().method(type, getter.name(), 0))
                    .map(Callee::result);
        }
        return function instanceof Expression.Lambda lambda && lambda.body() instanceof Statement.Return result
                ? result.value().flatMap(resolver.types()::of)
                : Optional.empty();
    }
}
