package dev.fencing.code;

import dev.fencing.code.Module.Known;
import dev.fencing.code.Module.KnownField;
import dev.fencing.code.Repositories.Rows;
import dev.fencing.code.library.Callbacks;
import dev.fencing.code.library.Libraries;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.Variable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The types of what is inside an expression's value: a list's elements, an optional's content, what a query gives.
 *
 * <p>A chain of calls is taken to hand on what it began with, unless one of its calls says more.
 */
final class ElementTypes {

    private static final int LONGEST_CHAIN = 20;

    /** What gives one of those that its receiver holds: of a map, a value. */
    private static final Set<String> ONE_OF_THEM = Set.of(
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

    private final Body body;
    private final ExpressionReader reader;

    ElementTypes(Body body, ExpressionReader reader) {
        this.body = body;
        this.reader = reader;
    }

    /** Qualified names, as far as anything is known. */
    List<String> of(Expression expression) {
        Optional<Expression> at = Optional.of(expression);
        boolean values = false;
        for (int i = 0; i < LONGEST_CHAIN && at.isPresent(); i++) {
            List<String> own = own(at.get());
            if (!own.isEmpty()) {
                return values ? own.subList(own.size() - 1, own.size()) : own;
            }
            values |= at.get() instanceof Expression.Call call && call.name().equals("values");
            at = at.get() instanceof Expression.Call call ? holder(call) : Optional.empty();
        }
        return List.of();
    }

    /** What a call hands on: its receiver's elements, or its argument's, as {@code Flux.fromIterable(skus)} does. */
    private Optional<Expression> holder(Expression.Call call) {
        boolean ofType = call.receiver().flatMap(reader.types()::named).isPresent();
        return ofType && call.arguments().size() == 1
                ? Optional.of(call.arguments().get(0)).filter(each -> !(each instanceof Expression.Lambda))
                : call.receiver();
    }

    /**
     * The type of what a call gives which asks something that holds such things for one of them. Only what is told by
     * its type alone is looked for: tokens, and what libraries write with.
     */
    Optional<String> oneOf(String asked, Expression holder) {
        List<String> held = ONE_OF_THEM.contains(asked) ? of(holder) : List.of();
        return held.stream()
                .skip(Math.max(0, held.size() - 1))
                .filter(type -> ExpressionReader.isToken(type)
                        || ((body.module().type(type).isPresent() || Libraries.ALL.knows(type)) && !isMapped(holder))
                        || Repositories.isWriter(type, body.module()))
                .findFirst();
    }

    private List<String> own(Expression expression) {
        if (expression instanceof Expression.Name name) {
            return body.variables()
                    .find(name.name())
                    .map(Variable::arguments)
                    .or(() -> reader.types().field(name.name()).map(this::ofField))
                    .orElse(List.of());
        } else if (expression instanceof Expression.Select select && ExpressionReader.isThis(select.target())) {
            return reader.types().field(select.name()).map(this::ofField).orElse(List.of());
        } else if (expression instanceof Expression.New made) {
            return named(made.arguments());
        } else if (expression instanceof Expression.Call call) {
            return ofCall(call);
        }
        return List.of();
    }

    private List<String> ofField(KnownField field) {
        return body.module()
                .variables()
                .ofField(field, body.place().scope())
                .type()
                .arguments();
    }

    private List<String> qualified(List<String> written, Known in) {
        Names names = body.module().names(in.file());
        return written.stream()
                .map(each -> names.qualified(each, in.type().qualifiedName()))
                .toList();
    }

    /** The types whose classes are among arguments. */
    List<String> named(List<Expression> arguments) {
        return arguments.stream()
                .flatMap(each -> each instanceof Expression.ClassLiteral literal
                        ? Stream.of(body.qualified(literal.type()))
                        : classIn(each))
                .toList();
    }

    /** What a {@code Class<T>} is the class of. */
    private Stream<String> classIn(Expression expression) {
        boolean isClass = (expression instanceof Expression.Name || expression instanceof Expression.Select)
                && reader.types()
                        .of(expression)
                        .filter("java.lang.Class"::equals)
                        .isPresent();
        return isClass ? own(expression).stream() : Stream.empty();
    }

    /** The types that a class may be of which an expression gives; none, if it gives no class. */
    Set<String> ofClass(Expression expression) {
        return named(List.of(expression)).stream()
                .flatMap(type ->
                        body.module().variables().standsFor(type, body.place().scope()).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private List<String> ofCall(Expression.Call call) {
        List<String> classes = named(call.arguments());
        if (!classes.isEmpty()) {
            return classes;
        }
        Optional<String> record = RecordTypes.many(call, new BuilderNames(body, reader));
        if (record.isPresent()) {
            return List.of(record.get());
        }
        Optional<Callee> callee = reader.calls().callees().callee(call);
        Optional<Known> in = callee.flatMap(found -> body.module().type(found.owner()));
        if (callee.isPresent() && in.isPresent()) {
            Optional<Method> method = body.module().methods().of(in.get(), call.name()).stream()
                    .filter(each -> Methods.takes(each, call.arguments().size()))
                    .findFirst();
            List<String> result = method.map(each -> qualified(each.resultArguments(), in.get()))
                    .orElse(List.of());
            if (!result.isEmpty()) {
                return result;
            }
        }
        Optional<KnownField> got =
                callee.isPresent() ? Optional.empty() : new GeneratedMethods(body.module(), reader).field(call);
        if (got.isPresent()) {
            return ofField(got.get());
        }
        return call.receiver()
                .flatMap(receiver -> new Repositories(body.module()).of(receiver, body, reader))
                .filter(Rows::sure)
                .map(rows -> List.copyOf(rows.types()))
                .orElse(List.of());
    }

    /** Whether a callback in the chain may have changed the element type. */
    private static boolean isMapped(Expression holder) {
        return Trees.expressionsIn(holder).stream()
                .anyMatch(each ->
                        each instanceof Expression.Call call && Callbacks.flow(call.name()) == Callbacks.Flow.MAP);
    }
}
