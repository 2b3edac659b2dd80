package dev.fencing.code.types;

import dev.fencing.code.library.Callbacks;
import dev.fencing.code.library.LibraryTypes;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import java.util.List;
import java.util.Optional;

/** Guesses types from names and class literals where no declaration is available. */
public record UndeclaredTypes(MethodState body) {

    /** Guesses the type of {@code this}, {@code super} or an undeclared name. */
    Optional<String> ofName(String name) {
        return switch (name) {
            case "this" -> Optional.of(body.place().className());
            case "super" -> extended();
            default -> body.variables().find(name).isPresent() ? LibraryTypes.typeCalled(name) : ofMember(name);
        };
    }

    /** Guesses the type of a field or getter of {@code this}. */
    Optional<String> ofMember(String name) {
        if (isItself(body.place().className(), name, body.module())) {
            return Optional.of(body.place().className());
        }
        List<String> types = body.module().withSupertypes(body.place().className());
        boolean inherits =
                types.stream().anyMatch(type -> body.module().type(type).isEmpty());
        return inherits ? LibraryTypes.typeInherited(name) : LibraryTypes.typeCalled(name);
    }

    /** Whether a member of a repository writes the same entity as the repository. */
    public static boolean isItself(String type, String name, ProgramIndex module) {
        return module.withSupertypes(type).stream().anyMatch(each -> LibraryTypes.isFieldOfItself(each, name));
    }

    /** Guesses the result type of a call. */
    Optional<String> ofCall(Expression.Call call) {
        if (!call.arguments().isEmpty()) {
            return asked(call);
        }
        boolean ofItself = call.receiver().map(Trees::isItself).orElse(true);
        return ofItself ? ofMember(call.name()) : LibraryTypes.typeCalled(call.name());
    }

    /** Recognises {@code unwrap(Session.class)} and {@code getBean(StockRepository.class)}. */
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
