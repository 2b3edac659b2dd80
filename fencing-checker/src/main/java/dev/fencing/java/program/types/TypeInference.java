package dev.fencing.java.program.types;

import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Infers types with their arguments from declarations, and corrects them by what the compiler knows. */
final class TypeInference {
    private final ProgramIndex module;
    private final BodyTypes types;
    private final BodySyntax syntax;
    private final TypeScope scope;
    private final Iterator<LocalVariable> uninferred;
    private final IdentityHashMap<Object, StaticType> known = new IdentityHashMap<>();

    TypeInference(BodyTypes types) {
        this.module = types.module;
        this.types = types;
        this.syntax = types.syntax();
        this.scope = new TypeScope(module, types.member());
        this.uninferred = syntax.variables().iterator();
    }

    StaticType of(Expression expression) {
        StaticType inferred = known.get(expression);
        if (inferred != null) {
            return inferred;
        }
        // Receivers first, so that a long chain of calls needs no deep recursion.
        Deque<Expression> chain = new ArrayDeque<>();
        for (Expression at = expression;
                at != null && !known.containsKey(at);
                at = at instanceof Expression.Call call ? call.receiver().orElse(null) : null) {
            chain.push(at);
        }
        for (Expression each : chain) {
            known.put(each, StaticType.FOREIGN);
            if (!(each instanceof Expression.Reference)) {
                known.put(
                        each,
                        narrowed(infer(each), StaticType.of(each.facts().type().orElse(""))));
            }
        }
        return known.getOrDefault(expression, StaticType.FOREIGN);
    }

    StaticType of(LocalVariable variable) {
        // Earlier variables first, for the same reason.
        while (variable.isInferred() && !known.containsKey(variable) && uninferred.hasNext()) {
            Optional.of(uninferred.next()).filter(LocalVariable::isInferred).ifPresent(this::declare);
        }
        return declare(variable);
    }

    private StaticType declare(LocalVariable variable) {
        if (known.putIfAbsent(variable, StaticType.ANY) == null) {
            StaticType type;
            if (!variable.isInferred()) {
                type = scope.resolve(variable.type().name(), variable.type().arguments(), variable.span());
            } else if (syntax.container(variable.declaration()).orElse(null) instanceof Expression.Lambda lambda) {
                type = new LambdaParameters(types)
                        .type(lambda, BodySyntax.position(lambda.parameters(), variable.declaration()));
            } else {
                type = variable.initialValue().map(this::of).orElse(StaticType.ANY);
            }
            if (scope.in().file().isKotlin()) {
                known.put(variable, type);
                type = new ErasedLocals(types).complete(variable, type);
            }
            known.put(
                    variable,
                    type.isKnown()
                            ? type
                            : LibraryTypes.typeCalled(variable.name())
                                    .map(StaticType::of)
                                    .orElse(type));
        }
        return known.getOrDefault(variable, StaticType.ANY);
    }

    /** Combines an inferred type with one that is certain but may be less specific. */
    private StaticType narrowed(StaticType inferred, StaticType certain) {
        if (!certain.isKnown()
                || certain.isAny()
                || (certain.isVariable() && inferred.isKnown() && !inferred.guessed())) {
            return inferred.equals(StaticType.FOREIGN) && certain.isVariable() ? certain : inferred;
        } else if (module.isSubtype(inferred.name(), certain.name())
                && !(inferred.guessed() && inferred.isContainer())) {
            return new StaticType(inferred.name(), inferred.arguments(), inferred.variable(), false);
        }
        boolean keepsArguments = !inferred.arguments().isEmpty()
                && !certain.name().endsWith("[]")
                && module.type(certain.name()).isEmpty();
        return keepsArguments ? certain.with(inferred.arguments()) : certain;
    }

    private StaticType infer(Expression expression) {
        if (expression instanceof Expression.Call call) {
            return scope.in().file().isKotlin() ? new ErasedLocals(types).ofParts(call, result(call)) : result(call);
        } else if (expression instanceof Expression.New created) {
            return created(created);
        } else if (expression instanceof Expression.Cast cast) {
            StaticType type = written(cast.type(), cast, List.of(cast.value()));
            // Kotlin's cast has the class that the compiler inferred, of which a guess may be only one subclass.
            boolean isExact = scope.in().file().isKotlin()
                    && module.type(type.name())
                            .filter(in -> in.type().parameters().isEmpty())
                            .isPresent();
            return type.arguments().isEmpty() && !type.isVariable() && !isExact
                    ? narrowed(of(cast.value()), type)
                    : type;
        } else if (expression instanceof Expression.Conditional choice) {
            return of(
                    of(choice.whenTrue()).isKnown() || of(choice.whenFalse()).equals(StaticType.FOREIGN)
                            ? choice.whenTrue()
                            : choice.whenFalse());
        } else if (expression instanceof Expression.Element element) {
            return of(element.array()).element();
        } else if (expression instanceof Expression.Assignment assignment) {
            return of(assignment.target());
        } else if (expression instanceof Expression.ClassLiteral literal) {
            return StaticType.of("java.lang.Class", scope.resolve(literal.type()));
        } else if (expression instanceof Expression.Name || expression instanceof Expression.Select) {
            return name(expression);
        }
        return expression instanceof Expression.Switch
                ? syntax.results(expression).stream()
                        .map(this::of)
                        .filter(StaticType::isKnown)
                        .findFirst()
                        .orElse(StaticType.ANY)
                : expression instanceof Expression.Text ? StaticType.of("java.lang.String") : StaticType.FOREIGN;
    }

    /** A diamond takes its arguments from a class literal or from the container that is copied. */
    private StaticType created(Expression.New created) {
        StaticType type = created.outer().isPresent()
                ? of(types.receiver(syntax.asCall(created)))
                : written(created.type(), created, created.arguments());
        if (!type.arguments().isEmpty() || created.arguments().isEmpty()) {
            return type;
        }
        return type.with(
                type.isContainer() ? of(created.arguments().get(0)).arguments() : types.classes(created.arguments()));
    }

    /** Resolves the type of a cast or creation, whose arguments are only in the source before the operands. */
    private StaticType written(String type, Expression whole, List<Expression> operands) {
        Span head = operands.isEmpty()
                ? whole.span()
                : new Span(whole.span().start(), operands.get(0).span().start());
        return scope.resolve(type, scope.argumentsIn(head, type), head);
    }

    private StaticType name(Expression name) {
        if (Trees.isItself(name)) {
            return name instanceof Expression.Select outer
                    ? of(outer.target())
                    : Trees.isThis(name)
                            ? scope.self()
                            : types.generics.supertypes(scope.in()).findFirst().orElse(StaticType.FOREIGN);
        }
        return syntax.variable(name)
                .map(this::of)
                .or(() -> syntax.inputOf(name).map(reference -> new LambdaParameters(types).type(reference, 0)))
                .or(() -> types.named(name).map(StaticType::of))
                .or(() -> types.field(name).map(field -> field(field, name)))
                .or(() -> new LibraryResults(types).listed(name))
                .or(() -> types.property(name, types.possibleOwners(name).stream())
                        .map(field -> field(field, name)))
                .or(() -> new LibraryResults(types).byName(name, Trees.nameOf(name)))
                .orElse(StaticType.FOREIGN);
    }

    private StaticType result(Expression.Call call) {
        StaticType receiver = of(types.receiver(call));
        if (call.name().equals(BodySyntax.CONSTRUCTOR)) {
            return receiver;
        }
        if ((call.name().equals("valueOf") || call.name().equals("values"))
                && module.type(receiver.name()).filter(Known::isEnum).isPresent()
                && !types.callees().hasSource(call)) {
            return call.arguments().isEmpty() ? StaticType.of(receiver.name() + "[]") : receiver;
        }
        LibraryResults library = new LibraryResults(types);
        Optional<StaticType> listed = library.listed(call);
        if (listed.isPresent()) {
            return listed.get();
        }
        List<String> owners = types.possibleOwners(call);
        Optional<Callee> callee =
                types.callees().of(call).or(() -> types.callees().in(call, owners));
        Optional<Member> target = callee.flatMap(module.methods()::signature);
        Optional<StaticType> declared = target.map(found -> result(found, call))
                .or(() -> types.property(call, owners.stream())
                        .map(field -> types.passesValue(call) ? receiver : field(field, call)))
                .or(() -> syntax.localType(Names.simple(receiver.name())).stream()
                        .flatMap(type -> type.fields().stream())
                        .filter(field -> field.name().equals(call.name()))
                        .findFirst()
                        .map(field -> of(syntax.declaredBy(field))));
        if (declared.isPresent() && (target.filter(Member::isCompiled).isEmpty() || isComplete(declared.get()))) {
            return receiver.isAny() ? declared.get().guess() : declared.get();
        }
        return narrowed(
                library.of(call),
                declared.orElseGet(
                        () -> StaticType.of(callee.map(Callee::result).orElse(""))));
    }

    private StaticType result(Member target, Expression.Call call) {
        return types.callees().specialize(new TypeScope(module, target).result(target.method()), target, call, true);
    }

    private static boolean isComplete(StaticType type) {
        return !type.isVariable()
                && !type.content().isAny()
                && type.arguments().stream().allMatch(TypeInference::isComplete);
    }

    private StaticType field(KnownField known, Expression access) {
        StaticType declared = new TypeScope(module, known.in()).resolve(known.field());
        return types.generics.substitute(declared, types.generics.bindings(of(types.receiver(access)), known.in()));
    }
}
