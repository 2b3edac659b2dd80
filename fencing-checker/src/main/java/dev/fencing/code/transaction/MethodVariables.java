package dev.fencing.code.transaction;

import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.scope.LocalVariable;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Resolves the variables of a method that have a single definition. */
final class MethodVariables {

    private static final Set<String> NUMBERS = Set.of("long", "int", "Long", "Integer");

    private final BodySyntax scopes;

    MethodVariables(TypeDeclaration type, Method method) {
        scopes = new BodySyntax(
                Stream.concat(type.fields().stream(), Stream.of(method)).toList());
    }

    private List<Expression> changes(LocalVariable variable) {
        return scopes.uses(variable.declaration()).stream()
                .flatMap(use -> scopes
                        .change(use)
                        .or(() -> scopes.parent(use)
                                .filter(parent -> parent instanceof Expression.Call call
                                        && mayAddElement(call)
                                        && scopes.consumer(use).isEmpty()))
                        .stream())
                .toList();
    }

    private static boolean mayAddElement(Expression.Call call) {
        return call.name().matches("add(All|First|Last)?|set|replaceAll");
    }

    List<Expression> expressions() {
        return scopes.expressions();
    }

    Stream<Expression.Call> calls() {
        return expressions().stream().filter(Expression.Call.class::isInstance).map(Expression.Call.class::cast);
    }

    Optional<LocalVariable> variable(Expression name) {
        return scopes.variable(name);
    }

    /**
     * Like {@link #source}, but stops at a variable that holds the result of a call, which another call need not
     * repeat.
     */
    Expression definition(Expression value) {
        Expression source = source(value);
        return source instanceof Expression.Call && isStable(value) ? value : source;
    }

    /** Follows local variables to the expression that gives them their value, or over which they iterate. */
    Expression source(Expression value) {
        Expression current = value;
        for (Optional<Expression> next = step(current); next.isPresent(); next = step(current)) {
            current = next.get();
        }
        return current;
    }

    private Optional<Expression> step(Expression value) {
        if (value instanceof Expression.Cast cast) {
            return Optional.of(cast.value());
        }
        return scopes.variable(value)
                .filter(variable -> variable.declaration() instanceof Statement.Local)
                .flatMap(this::onlyValue)
                .filter(only -> only.span().end() <= value.span().start());
    }

    private Optional<Expression> onlyValue(LocalVariable variable) {
        List<Expression> changed = changes(variable);
        if (changed.isEmpty()) {
            // A loop variable is traced to the rows that it iterates over.
            return scopes.container(variable.declaration()).orElse(null) instanceof Statement.Loop loop
                    ? loop.over().or(variable::initialValue)
                    : variable.initialValue();
        }
        boolean blank = variable.initialValue()
                .map(each -> Trees.isLiteral(each, "null"))
                .orElse(true);
        // Declared outside a loop, it may keep the value of an earlier iteration.
        return blank
                        && changed.size() == 1
                        && changed.get(0) instanceof Expression.Assignment assignment
                        && assignment.operator().equals("=")
                        && scopes.nodes(Statement.Loop.class)
                                .map(Statement::span)
                                .noneMatch(loop -> loop.contains(assignment.span()) && !loop.contains(variable.span()))
                ? Optional.of(assignment.value())
                : Optional.empty();
    }

    /** Whether the expression is a numeric variable that is never reassigned, or an accessor of such an object. */
    boolean isStable(Expression value) {
        boolean accessor = value instanceof Expression.Call call
                && call.arguments().isEmpty()
                && !call.name().matches("next.*|.*And.*|toArray");
        return (accessor ? ((Expression.Call) value).receiver() : Optional.of(value))
                .flatMap(scopes::variable)
                .filter(variable -> !(variable.declaration() instanceof Field)
                        && changes(variable).isEmpty())
                .filter(variable -> accessor || NUMBERS.contains(variable.type().name()))
                .isPresent();
    }

    /** Returns the connection, handle or template on which a chain of calls executes. */
    Optional<LocalVariable> connection(Expression call) {
        Expression current = call;
        while (true) {
            if (current instanceof Expression.Call chained && chained.receiver().isPresent() && !opens(chained)) {
                current = chained.receiver().get();
            } else if (step(current)
                    .filter(next -> !(next instanceof Expression.Call made && opens(made)))
                    .isPresent()) {
                current = step(current).orElseThrow();
            } else {
                return scopes.variable(current)
                        .filter(variable -> changes(variable).isEmpty());
            }
        }
    }

    private static boolean opens(Expression.Call call) {
        return call.receiver().isEmpty() || call.name().matches("(?i).*connect.*|open.*");
    }
}
