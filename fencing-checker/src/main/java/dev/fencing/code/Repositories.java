package dev.fencing.code;

import dev.fencing.code.Module.Known;
import dev.fencing.code.TypeVariables.Scope;
import dev.fencing.code.TypeVariables.Seen;
import dev.fencing.code.library.Libraries;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.WrittenType;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.Variable;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out whose rows a repository writes: what it names as an argument of the library's interface. */
final class Repositories {

    /**
     * The types that rows may be of.
     *
     * @param sure whether they are of the one type that is named; otherwise a variable stands there
     */
    record Rows(Set<String> types, boolean sure) {}

    private static final String BASE = "org.springframework.data.repository.CrudRepository";

    private final Module module;
    private final TypeVariables variables;

    Repositories(Module module) {
        this.module = module;
        this.variables = module.variables();
    }

    /**
     * Whether a type is the library's, or one between that is not at hand, as far as anything is known: such bases are
     * shared by the modules of a team.
     */
    private static boolean isOne(String type, Module module) {
        return Libraries.isRepository(type)
                || (type.endsWith("Repository")
                        && type.contains(".")
                        && module.type(type).isEmpty()
                        && module.outside().supertypes(type).isEmpty());
    }

    /** A type by whose operations a repository is known, if nothing else is known of it. */
    static Optional<String> base(String type, Module module) {
        return module.withSupertypes(type).stream()
                .filter(each -> !each.equals(type) && isOne(each, module))
                .map(each -> BASE)
                .findFirst();
    }

    /** Whether objects of a type write rows without any text: sessions, records, repositories. */
    static boolean isWriter(String type, Module module) {
        return module.withSupertypes(type).stream().anyMatch(Libraries.ALL::isWriter)
                || base(type, module).isPresent();
    }

    /** What the repository writes that a type is; any rows, if it is the library's own. */
    Optional<Rows> of(String type) {
        return module.signature(type)
                .flatMap(in -> of(TypeVariables.itself(in), new Scope(in, Optional.empty())))
                .or(() -> Optional.of(type)
                        .filter(Libraries::isRepository)
                        .map(any -> new Rows(Set.of(Entities.ANY), false)));
    }

    private Optional<Rows> of(Seen repository) {
        return of(repository.type(), repository.scope());
    }

    private Optional<Rows> of(WrittenType repository, Scope scope) {
        return variables
                .argumentsOf(repository, scope, type -> isOne(type, module))
                .map(arguments -> row(arguments, scope))
                .map(row -> new Rows(variables.standsFor(row, scope), !variables.isVariable(row, scope)));
    }

    /** The first argument that is not the mapper of a service. */
    private String row(List<String> arguments, Scope scope) {
        return arguments.stream()
                .filter(each -> !isMapper(variables.erased(each, scope)))
                .findFirst()
                .orElse(WrittenType.ANY);
    }

    /** Rows that store themselves are repositories, too. */
    private boolean isMapper(String type) {
        return module.entities().of(type).isEmpty()
                && module.withSupertypes(type).stream().anyMatch(Libraries::isRepository);
    }

    /** What the repository writes that an expression gives. */
    Optional<Rows> of(Expression receiver, Body body, ExpressionReader reader) {
        return declared(receiver, body, reader)
                .or(() -> reader.types().of(receiver).flatMap(this::of));
    }

    private Optional<Rows> declared(Expression receiver, Body body, ExpressionReader reader) {
        Scope here = body.place().scope();
        if (receiver instanceof Expression.Name name) {
            Optional<Variable> variable = body.variables().find(name.name());
            return variable.isPresent()
                    ? of(new WrittenType(variable.get().type(), variable.get().arguments()), here)
                    : ofField(name.name(), here, reader);
        } else if (receiver instanceof Expression.Select select && ExpressionReader.isThis(select.target())) {
            return ofField(select.name(), here, reader);
        } else if (receiver instanceof Expression.Call call) {
            Optional<Expression> service = call.receiver()
                    .filter(each -> reader.types()
                            .of(each)
                            .filter(type -> UndeclaredTypes.isItself(type, call.name(), module))
                            .isPresent());
            if (service.isPresent()) {
                return of(service.get(), body, reader);
            }
            return reader.calls().callees().callee(call).flatMap(callee -> ofResult(call, callee, here, reader));
        } else if (receiver instanceof Expression.New made) {
            return of(
                    new WrittenType(
                            body.qualified(made.type()), reader.elementTypes().of(made)),
                    here);
        }
        return Optional.empty();
    }

    private Optional<Rows> ofField(String name, Scope here, ExpressionReader reader) {
        return reader.types()
                .field(name)
                .or(() -> module.fieldSignature(here.in().type().qualifiedName(), name))
                .flatMap(field -> of(variables.ofField(field, here)));
    }

    private Optional<Rows> ofResult(Expression.Call call, Callee callee, Scope here, ExpressionReader reader) {
        Optional<Known> in = module.signature(callee.owner());
        Optional<Method> method = in.flatMap(known -> module.methods().of(known, call.name()).stream()
                .filter(each -> Methods.takes(each, call.arguments().size()))
                .findFirst());
        WrittenType holder = call.receiver()
                .filter(each -> !ExpressionReader.isItself(each))
                .flatMap(reader.types()::of)
                .map(type -> new WrittenType(type, List.of()))
                .orElseGet(() -> TypeVariables.itself(here.in()));
        return method.flatMap(declared -> of(variables.ofMember(
                new WrittenType(declared.result(), declared.resultArguments()),
                new Scope(in.get(), method),
                holder,
                here)));
    }
}
