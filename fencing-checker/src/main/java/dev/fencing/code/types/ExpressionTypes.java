package dev.fencing.code.types;

import dev.fencing.code.library.Libraries;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.resolve.TypeVariables;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.value.Variable;
import java.util.List;
import java.util.Optional;

/** Resolves the type of an expression. */
public record ExpressionTypes(MethodState body, TypeResolver resolver) {

    /** Returns the qualified type of an expression, if it is known. */
    public Optional<String> of(Expression expression) {
        if (expression.facts().type().isPresent()) {
            return expression.facts().type();
        }
        if (expression instanceof Expression.Name name) {
            return body.variables()
                    .find(name.name())
                    .map(Variable::type)
                    .filter(type -> !type.isEmpty())
                    .map(type ->
                            body.module().variables().erased(type, body.place().scope()))
                    .or(() -> field(name).map(this::of))
                    .or(() -> new UndeclaredTypes(body).ofName(name.name()));
        } else if (expression instanceof Expression.Select select) {
            return Trees.isThis(select.target())
                    ? field(select.name()).map(this::of).or(() -> new UndeclaredTypes(body).ofMember(select.name()))
                    : of(select.target())
                            .or(() -> named(select.target()))
                            .flatMap(owner -> body.module()
                                    .field(owner, select.name())
                                    .map(this::of)
                                    .or(() -> Libraries.typeOfField(owner, select.name())));
        } else if (expression instanceof Expression.Call call) {
            return resolver.callees().typeOf(call);
        } else if (expression instanceof Expression.New made) {
            return Optional.of(body.qualified(made.type()));
        } else if (expression instanceof Expression.Cast cast) {
            return Optional.of(body.qualified(cast.type()));
        } else if (expression instanceof Expression.Conditional conditional) {
            return of(conditional.whenTrue()).or(() -> of(conditional.whenFalse()));
        } else if (expression instanceof Expression.Text) {
            return Optional.of("java.lang.String");
        }
        return Optional.empty();
    }

    /** The type that an expression names, if it is the name of a type and not a value. */
    public Optional<String> named(Expression expression) {
        if (expression instanceof Expression.Name name) {
            boolean isValue = body.variables().find(name.name()).isPresent()
                    || field(name.name()).isPresent();
            return isValue || !isCapital(name.name()) ? Optional.empty() : Optional.of(body.qualified(name.name()));
        }
        if (expression instanceof Expression.Select select && isCapital(select.name())) {
            return path(select).filter(path -> isType(path, select)).map(body::qualified);
        }
        return Optional.empty();
    }

    /** Returns a field of an enclosing class or of its supertypes. */
    public Optional<KnownField> field(String name) {
        for (Known type : body.module().withEnclosing(body.place().in())) {
            Optional<KnownField> found = body.module().field(type.type().qualifiedName(), name);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Returns the field in {@code name} or {@code this.name}. */
    public Optional<KnownField> ownField(Expression expression) {
        boolean own = expression instanceof Expression.Select select
                ? Trees.isThis(select.target())
                : expression instanceof Expression.Name
                        && body.variables().find(expression).isEmpty();
        return own ? field(Trees.nameOf(expression)) : Optional.empty();
    }

    /** Returns the field that an expression reads, also through a static import, a type or another object. */
    public Optional<KnownField> field(Expression expression) {
        return ownField(expression)
                .or(() -> owners(expression).stream()
                        .flatMap(type -> body.module().field(type, Trees.nameOf(expression)).stream())
                        .findFirst());
    }

    /** Returns the other types that may declare the field which an expression reads. */
    public List<String> owners(Expression expression) {
        if (expression instanceof Expression.Select select) {
            return ofReceiver(select.target()).stream().toList();
        }
        return expression instanceof Expression.Name name
                        && body.variables().find(name).isEmpty()
                ? body.names().staticOwners(name.name())
                : List.of();
    }

    /** Returns the type in which the members of a value or of a type name are looked up. */
    public Optional<String> ofReceiver(Expression receiver) {
        return named(receiver).or(() -> of(receiver));
    }

    public String of(KnownField field) {
        TypeVariables variables = body.module().variables();
        TypeVariables.Seen seen = variables.ofField(field, body.place().scope());
        return variables.erased(seen.type().name(), seen.scope());
    }

    private boolean isType(String path, Expression.Select select) {
        boolean constant = select.name().chars().noneMatch(Character::isLowerCase)
                && select.name().length() > 1;
        return !constant || body.module().type(body.qualified(path)).isPresent();
    }

    private static boolean isCapital(String name) {
        return !name.isEmpty() && Character.isUpperCase(name.charAt(0));
    }

    private static Optional<String> path(Expression expression) {
        StringBuilder path = new StringBuilder();
        Expression at = expression;
        while (at instanceof Expression.Select select) {
            path.insert(0, "." + select.name());
            at = select.target();
        }
        return at instanceof Expression.Name name
                ? Optional.of(path.insert(0, name.name()).toString())
                : Optional.empty();
    }
}
