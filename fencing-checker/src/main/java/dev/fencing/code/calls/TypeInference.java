package dev.fencing.code.calls;

import dev.fencing.code.library.Containers;
import dev.fencing.code.library.Operation;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.resolve.TypeVariables.Scope;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.WrittenType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Infers types with their arguments from declarations, and corrects them by what the compiler knows. */
final class TypeInference {

    private final ProgramIndex module;
    private final TypedBody body;
    private final BodySyntax syntax;
    private final Scope scope;
    private final IdentityHashMap<Expression, StaticType> known = new IdentityHashMap<>();

    TypeInference(ProgramIndex module, TypedBody body) {
        this.module = module;
        this.body = body;
        this.syntax = body.syntax();
        this.scope = new Scope(body.member().in(), Optional.of(body.member().method()));
    }

    StaticType of(Expression expression) {
        // Receivers first, so that a long chain of calls needs no deep recursion.
        Deque<Expression> chain = new ArrayDeque<>();
        syntax.chain(expression).takeWhile(each -> !known.containsKey(each)).forEach(chain::push);
        for (Expression each : chain) {
            known.put(each, StaticType.FOREIGN);
            StaticType inferred = infer(each);
            known.put(
                    each,
                    each instanceof Expression.Reference
                            ? inferred
                            : each.facts()
                                    .type()
                                    .map(name -> narrowed(inferred, name))
                                    .orElse(inferred));
        }
        return known.getOrDefault(expression, StaticType.FOREIGN);
    }

    private StaticType narrowed(StaticType inferred, String name) {
        if (module.withSupertypes(inferred.name()).contains(name) || name.equals(Names.OBJECT)) {
            return inferred;
        }
        return inferred.isContainer() && Containers.isContainer(name) && !name.endsWith("[]")
                ? new StaticType(name, inferred.arguments())
                : StaticType.of(name);
    }

    private StaticType infer(Expression expression) {
        if (expression instanceof Expression.Call call) {
            return result(call);
        } else if (expression instanceof Expression.New created) {
            StaticType type = named(created.type());
            return type.isContainer() && !created.arguments().isEmpty()
                    ? new StaticType(type.name(), of(created.arguments().get(0)).arguments())
                    : withArguments(type, scope.in().file().written(created.span()), scope);
        } else if (expression instanceof Expression.Cast cast) {
            return narrowed(of(cast.value()), named(cast.type()).name());
        } else if (expression instanceof Expression.Conditional choice) {
            return of(choice.whenTrue()).equals(StaticType.FOREIGN) ? of(choice.whenFalse()) : of(choice.whenTrue());
        } else if (expression instanceof Expression.Element element) {
            return of(element.array()).element();
        } else if (expression instanceof Expression.Assignment assignment) {
            return of(assignment.target());
        } else if (expression instanceof Expression.ClassLiteral literal) {
            return StaticType.of("java.lang.Class", named(literal.type()));
        } else if (expression instanceof Expression.Name || expression instanceof Expression.Select) {
            return variable(expression);
        }
        return expression instanceof Expression.Switch
                ? StaticType.ANY
                : expression instanceof Expression.Text ? named("String") : StaticType.FOREIGN;
    }

    private StaticType variable(Expression name) {
        if (Trees.isItself(name)) {
            return name instanceof Expression.Select outer
                    ? of(outer.target())
                    : Trees.isThis(name)
                            ? StaticType.of(body.member().className())
                            : scope.in().type().supertypes().stream()
                                    .findFirst()
                                    .map(type -> named(type.name()))
                                    .orElse(StaticType.FOREIGN);
        }
        return syntax.variable(name)
                .filter(each -> !Set.of("var", "val", "").contains(each.type()))
                .map(each -> declared(each.declaration()))
                .or(() -> syntax.initialValue(name).map(this::of))
                .or(() -> syntax.input(name).map(this::input))
                .or(() -> body.field(name).map(field -> field(field, name)))
                .orElseGet(() -> !BodySyntax.isTypeName(name)
                        ? StaticType.FOREIGN
                        : named(
                                name instanceof Expression.Name simple
                                        ? simple.name()
                                        : scope.in().file().written(name.span())));
    }

    private StaticType declared(Object declaration) {
        if (declaration instanceof Statement.Local local) {
            return resolve(
                    new WrittenType(local.type(), local.arguments()),
                    scope,
                    scope.in().file().written(local.span()));
        } else if (declaration instanceof Parameter parameter) {
            StaticType type = resolve(
                    new WrittenType(parameter.type(), parameter.arguments()),
                    scope,
                    scope.in().file().written(parameter.span()));
            return parameter.many() && !type.isContainer() ? StaticType.listOf(type) : type;
        }
        return named(((Field) declaration).type());
    }

    private StaticType input(BodySyntax.Input input) {
        Optional<Expression.Call> consumer = syntax.consumer(input.closure());
        if (consumer.isEmpty()) {
            return syntax.initialized(input.closure())
                    .map(local -> declared(local).key())
                    .orElse(StaticType.ANY);
        }
        Expression.Call call = consumer.get();
        for (Operation operation : body.operations(call)) {
            if (operation instanceof Operation.Passes passes) {
                return StaticType.of(passes.type());
            }
        }
        for (Member target : body.targets(call)) {
            List<Parameter> parameters = target.method().parameters();
            Parameter taken = parameters.get(
                    Math.min(BodySyntax.position(call.arguments(), input.closure()), parameters.size() - 1));
            if (!taken.arguments().isEmpty()) {
                return member(
                                new WrittenType(taken.type(), taken.arguments()),
                                new Scope(target.in(), Optional.of(target.method())),
                                taken.span(),
                                call)
                        .key();
            }
        }
        // A collector or comparator takes the elements of the stream to which it is passed.
        if (call.receiver().filter(each -> !BodySyntax.isTypeName(each)).isEmpty()
                && Containers.isContainer(body.owner(call))) {
            return input(new BodySyntax.Input(call, true));
        }
        StaticType receiver = of(body.receiver(call));
        return receiver.equals(StaticType.FOREIGN) ? receiver : input.isLast() ? receiver.element() : receiver.key();
    }

    private StaticType result(Expression.Call call) {
        StaticType receiver = of(body.receiver(call));
        if (call.name().equals(Member.CONSTRUCTOR)) {
            return receiver;
        }
        Optional<StaticType> declared = body.targets(call).stream()
                .findFirst()
                .map(target -> member(
                        new WrittenType(
                                target.method().result(), target.method().resultArguments()),
                        new Scope(target.in(), Optional.of(target.method())),
                        target.method().span(),
                        call))
                .or(() -> body.field(call).map(field -> body.passesValue(call) ? receiver : field(field, call)));
        return declared.or(() -> syntax.localField(Names.simple(receiver.name()), call.name())
                        .map(field -> resolve(new WrittenType(field.type(), field.arguments()), scope, "")))
                .orElseGet(() -> LibraryResults.of(body, call));
    }

    private StaticType field(KnownField field, Expression access) {
        return member(
                new WrittenType(field.field().type(), field.field().arguments()),
                new Scope(field.in(), Optional.empty()),
                field.field().span(),
                access);
    }

    /** Returns a type from the declaration of a member, with the type arguments of the receiver filled in. */
    private StaticType member(WrittenType type, Scope declared, Span declaration, Expression access) {
        StaticType holder = of(body.receiver(access));
        WrittenType seen = module.variables().qualified(type, declared.in());
        if (!declared.in().type().parameters().isEmpty()) {
            List<String> arguments = module.variables()
                    .argumentsOf(
                            new WrittenType(
                                    holder.name(),
                                    holder.arguments().stream()
                                            .map(StaticType::name)
                                            .toList()),
                            scope,
                            declared.in().type().qualifiedName()::equals)
                    .orElse(List.of());
            seen = arguments.isEmpty() ? seen : module.variables().filledIn(seen, declared.in(), arguments);
        }
        if (access instanceof Expression.Call call && declared.method().isPresent()) {
            Method method = declared.method().get();
            seen = new WrittenType(
                    bound(seen.name(), method, call),
                    seen.arguments().stream()
                            .map(each -> bound(each, method, call))
                            .toList());
        }
        return resolve(seen, declared, declared.in().file().written(declaration));
    }

    /** Replaces a type variable of a method by the type that an argument gives it. */
    private String bound(String name, Method method, Expression.Call call) {
        if (method.variables().stream().anyMatch(variable -> variable.name().equals(name))) {
            for (int i = 0;
                    i < Math.min(method.parameters().size(), call.arguments().size());
                    i++) {
                StaticType given = of(call.arguments().get(i));
                if (method.parameters().get(i).type().equals(name)) {
                    return given.name();
                } else if (method.parameters().get(i).arguments().equals(List.of(name))
                        && !given.arguments().isEmpty()) {
                    return given.element().name();
                }
            }
        }
        return name;
    }

    private StaticType named(String written) {
        return named(written, scope);
    }

    private StaticType named(String written, Scope in) {
        if (written.endsWith("[]")) {
            return StaticType.of(named(written.substring(0, written.length() - 2), in)
                            .name() + "[]");
        }
        String name = written.isEmpty() || written.equals(WrittenType.ANY)
                ? written
                : module.variables()
                        .erased(
                                module.names(in.in().file())
                                        .qualified(written, in.in().type().qualifiedName()),
                                in);
        return name.equals(Names.OBJECT) ? StaticType.ANY : StaticType.of(name);
    }

    private StaticType resolve(WrittenType type, Scope in, String declaration) {
        return StaticType.of(
                named(type.name(), in).name(),
                type.arguments().stream()
                        .map(each -> withArguments(named(each, in), declaration, in))
                        .toArray(StaticType[]::new));
    }

    /** The syntax tree keeps one level of type arguments, so the next is taken from the source. */
    private StaticType withArguments(StaticType type, String source, Scope in) {
        if (!type.isContainer()) {
            return type;
        }
        Matcher nested = Pattern.compile(Pattern.quote(Names.simple(type.name())) + "<([\\w., ]+)>")
                .matcher(source);
        return nested.find()
                ? new StaticType(
                        type.name(),
                        Stream.of(nested.group(1).split(","))
                                .map(each -> named(each.strip(), in))
                                .toList())
                : type;
    }
}
