package dev.fencing.code.types;

import dev.fencing.code.library.Callbacks;
import dev.fencing.code.library.MyBatisPlus;
import dev.fencing.code.library.Persistence;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import java.util.List;
import java.util.Optional;

/** Guesses types from names and class literals where no declaration is available. */
public record UndeclaredTypes(MethodState body) {

    /** That of a name alone, as {@code super} or an inherited field. */
    Optional<String> ofName(String name) {
        return switch (name) {
            case "this" -> Optional.of(body.place().className());
            case "super" -> extended();
            default -> body.variables().find(name).isPresent() ? Persistence.typeCalled(name) : ofMember(name);
        };
    }

    /** That of a field of the object itself, or of what such a method gives. */
    Optional<String> ofMember(String name) {
        if (isItself(body.place().className(), name, body.module())) {
            return Optional.of(body.place().className());
        }
        List<String> types = body.module().withSupertypes(body.place().className());
        boolean inherits =
                types.stream().anyMatch(type -> body.module().type(type).isEmpty());
        return inherits ? Persistence.typeInherited(name) : Persistence.typeCalled(name);
    }

    /** Whether what an object of a type has under a name does to rows what the object does itself. */
    public static boolean isItself(String type, String name, ProgramIndex module) {
        return module.withSupertypes(type).stream().anyMatch(each -> MyBatisPlus.isFieldOfItself(each, name));
    }

    /** That of what a call gives. */
    Optional<String> ofCall(Expression.Call call) {
        if (!call.arguments().isEmpty()) {
            return asked(call);
        }
        boolean ofItself = call.receiver().map(Trees::isItself).orElse(true);
        return ofItself ? ofMember(call.name()) : Persistence.typeCalled(call.name());
    }

    /**
     * {@code unwrap(Session.class)}, {@code getBean(StockRepository.class)}: what writes rows is asked for by its
     * class.
     */
    private Optional<String> asked(Expression.Call call) {
        return call.arguments().stream()
                .filter(Expression.ClassLiteral.class::isInstance)
                .map(each -> body.qualified(((Expression.ClassLiteral) each).type()))
                .filter(type -> Repositories.isWriter(type, body.module()) || Callbacks.looksUpByClass(call.name()))
                .findFirst();
    }

    /** The class that the one around the code extends. */
    private Optional<String> extended() {
        return body.place().in().type().supertypes().stream().findFirst().map(type -> body.qualified(type.name()));
    }
}
