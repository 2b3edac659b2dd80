package dev.fencing.code.types;

import dev.fencing.code.library.Libraries;
import dev.fencing.code.library.LibraryTypes;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.resolve.Methods;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.TypeVariables;
import dev.fencing.code.resolve.TypeVariables.Scope;
import dev.fencing.code.resolve.TypeVariables.Seen;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.WrittenType;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.Variable;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the entity type of a repository. */
public record Repositories(ProgramIndex module) {

    /** The possible entity types. {@code sure} is false if they come from a type variable. */
    public record Rows(Set<String> types, boolean sure) {}

    /** Whether a type is a library's repository, or a base repository of another module that cannot be resolved. */
    private static boolean isOne(String type, ProgramIndex module) {
        return Libraries.isRepository(type)
                || (type.endsWith("Repository")
                        && type.contains(".")
                        && module.type(type).isEmpty()
                        && module.outside().supertypes(type).isEmpty());
    }

    /** A type by whose operations a repository is known, if nothing else is known of it. */
    static Optional<String> base(String type, ProgramIndex module) {
        return module.withSupertypes(type).stream()
                .filter(each -> !each.equals(type) && isOne(each, module))
                .map(each -> LibraryTypes.DEFAULT_REPOSITORY)
                .findFirst();
    }

    /** Whether instances write with generated SQL: sessions, records, repositories. */
    public static boolean isWriter(String type, ProgramIndex module) {
        return module.withSupertypes(type).stream().anyMatch(Libraries.ALL::isWriter)
                || base(type, module).isPresent();
    }

    /** Returns the entities of a repository type; any entity for a library's own interface. */
    public Optional<Rows> of(String type) {
        return module.signature(type)
                .flatMap(in -> of(TypeVariables.itself(in), new Scope(in, Optional.empty())))
                .or(() -> Optional.of(type)
                        .filter(Libraries::isRepository)
                        .map(any -> new Rows(Set.of(Names.OBJECT), false)));
    }

    private Optional<Rows> of(Seen repository) {
        return of(repository.type(), repository.scope());
    }

    private Optional<Rows> of(WrittenType repository, Scope scope) {
        return module.variables()
                .argumentsOf(repository, scope, type -> isOne(type, module))
                .map(arguments -> row(arguments, scope))
                .map(row -> new Rows(
                        module.variables().possibleTypes(row, scope),
                        !module.variables().isVariable(row, scope)));
    }

    /** The first argument that is not the mapper of a service. */
    private String row(List<String> arguments, Scope scope) {
        return arguments.stream()
                .filter(each -> !isMapper(module.variables().erased(each, scope)))
                .findFirst()
                .orElse(WrittenType.ANY);
    }

    /** Rows that store themselves are repositories, too. */
    private boolean isMapper(String type) {
        return Entities.of(module).of(type).isEmpty()
                && module.withSupertypes(type).stream().anyMatch(Libraries::isRepository);
    }

    /** Returns the entities of the repository that an expression denotes. */
    public Optional<Rows> of(Expression receiver, MethodState body, TypeResolver resolver) {
        return declared(receiver, body, resolver)
                .or(() -> resolver.types().of(receiver).flatMap(this::of));
    }

    private Optional<Rows> declared(Expression receiver, MethodState body, TypeResolver resolver) {
        Scope here = body.place().scope();
        if (receiver instanceof Expression.Name name) {
            Optional<Variable> variable = body.variables().find(name.name());
            return variable.isPresent()
                    ? of(new WrittenType(variable.get().type(), variable.get().arguments()), here)
                    : ofField(name.name(), here, resolver);
        } else if (receiver instanceof Expression.Select select && Trees.isThis(select.target())) {
            return ofField(select.name(), here, resolver);
        } else if (receiver instanceof Expression.Call call) {
            Optional<Expression> service = call.receiver()
                    .filter(each -> resolver.types()
                            .of(each)
                            .filter(type -> UndeclaredTypes.isItself(type, call.name(), module))
                            .isPresent());
            if (service.isPresent()) {
                return of(service.get(), body, resolver);
            }
            return resolver.callees().callee(call).flatMap(callee -> ofResult(call, callee, here, resolver));
        } else if (receiver instanceof Expression.New made) {
            return of(
                    new WrittenType(
                            body.qualified(made.type()), resolver.elementTypes().of(made)),
                    here);
        }
        return Optional.empty();
    }

    private Optional<Rows> ofField(String name, Scope here, TypeResolver resolver) {
        return resolver.types()
                .field(name)
                .or(() -> module.fieldSignature(here.in().type().qualifiedName(), name))
                .flatMap(field -> of(module.variables().ofField(field, here)));
    }

    private Optional<Rows> ofResult(Expression.Call call, Callee callee, Scope here, TypeResolver resolver) {
        Optional<Known> in = module.signature(callee.owner());
        Optional<Method> method = in.flatMap(known -> module.methods().of(known, call.name()).stream()
                .filter(each -> Methods.takes(each, call.arguments().size()))
                .findFirst());
        WrittenType holder = call.receiver()
                .filter(each -> !Trees.isItself(each))
                .flatMap(resolver.types()::of)
                .map(type -> new WrittenType(type, List.of()))
                .orElseGet(() -> TypeVariables.itself(here.in()));
        return method.flatMap(declared -> of(module.variables()
                .ofMember(
                        new WrittenType(declared.result(), declared.resultArguments()),
                        new Scope(in.get(), method),
                        holder,
                        here)));
    }
}
