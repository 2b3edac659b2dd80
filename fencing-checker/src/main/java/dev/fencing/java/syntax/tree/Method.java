package dev.fencing.java.syntax.tree;

import java.util.List;
import java.util.Optional;

/**
 * A method or constructor.
 *
 * @param name {@code <init>} for a constructor
 * @param variables its type variables
 * @param result its return type as written, without type arguments; {@code void} for a constructor
 * @param resultArguments the type arguments of its return type, as written
 * @param thrown the exceptions that it declares
 * @param isFinal whether no subclass can override it: it is private, static or final, or its class is final
 */
public record Method(
        Span span,
        String name,
        List<TypeParameter> variables,
        String result,
        List<String> resultArguments,
        List<Parameter> parameters,
        List<String> thrown,
        boolean isPrivate,
        List<Annotation> annotations,
        Optional<Statement.Block> body,
        boolean isFinal) {

    /** Creates a method of which only {@code private} is known to prevent overriding. */
    public Method(
            Span span,
            String name,
            List<TypeParameter> variables,
            String result,
            List<String> resultArguments,
            List<Parameter> parameters,
            List<String> thrown,
            boolean isPrivate,
            List<Annotation> annotations,
            Optional<Statement.Block> body) {
        this(
                span,
                name,
                variables,
                result,
                resultArguments,
                parameters,
                thrown,
                isPrivate,
                annotations,
                body,
                isPrivate);
    }

    public boolean isVoid() {
        return result.equals("void");
    }
}
