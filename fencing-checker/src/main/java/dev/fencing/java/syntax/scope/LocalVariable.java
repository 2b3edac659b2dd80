package dev.fencing.java.syntax.scope;

import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.WrittenType;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A variable, a parameter or a field of a local class.
 *
 * @param declaration its tree node
 * @param initialValue its initializer, an element of its loop, or the operand of its pattern
 */
public record LocalVariable(
        Object declaration, String name, WrittenType type, Span span, Optional<Expression> initialValue) {
    /** Returns the variable that a node declares. */
    static Optional<LocalVariable> of(Object node, @Nullable Object parent) {
        if (node instanceof Statement.Local local) {
            Optional<Expression> element = parent instanceof Statement.Loop loop
                    ? loop.over().map(over -> new Expression.Element(over.span(), over, over))
                    : Optional.empty();
            return Optional.of(new LocalVariable(
                    node,
                    local.name(),
                    new WrittenType(local.type(), local.arguments()),
                    local.span(),
                    element.or(local::initializer)));
        } else if (node instanceof Parameter parameter) {
            String type =
                    parameter.many() && !parameter.type().endsWith("[]") ? parameter.type() + "[]" : parameter.type();
            return Optional.of(new LocalVariable(
                    node,
                    parameter.name(),
                    new WrittenType(type, parameter.arguments()),
                    parameter.span(),
                    Optional.empty()));
        } else if (node instanceof Field field) {
            return Optional.of(new LocalVariable(
                    node,
                    field.name(),
                    new WrittenType(field.type(), field.arguments()),
                    field.span(),
                    field.initializer()));
        } else if (node instanceof Expression.TypePattern pattern) {
            Optional<Expression> operand = parent instanceof Expression.Operation test
                    ? Optional.of(test.operands().get(0))
                    : Optional.empty();
            return Optional.of(new LocalVariable(node, pattern.name(), pattern.type(), pattern.span(), operand));
        }
        return node instanceof Statement.Catch clause
                ? Optional.of(new LocalVariable(
                        node,
                        clause.name(),
                        new WrittenType(clause.types().get(0), List.of()),
                        clause.span(),
                        Optional.empty()))
                : Optional.empty();
    }

    /** Whether its type is not written out. */
    public boolean isInferred() {
        return type.name().equals("var")
                || type.name().equals("val")
                || type.name().isEmpty();
    }
}
