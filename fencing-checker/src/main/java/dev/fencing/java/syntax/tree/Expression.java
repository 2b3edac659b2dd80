package dev.fencing.java.syntax.tree;

import dev.fencing.sql.SqlText;
import java.util.List;
import java.util.Optional;

/**
 * A Java expression. Parentheses are removed, and a chain of {@code +} is one {@link Concatenation}. Operators without
 * a node of their own are an {@link Operation}.
 */
public sealed interface Expression {

    Span span();

    /** Returns the compiler's type information, which is empty for source that was only parsed. */
    default CompilerFacts facts() {
        return CompilerFacts.NONE;
    }

    /** A string, text block or character literal, with escapes resolved and source positions kept. */
    record Text(Span span, SqlText text) implements Expression {}

    /** A number, a boolean or {@code null}, as written. */
    record Value(Span span, String asWritten) implements Expression {}

    /** {@code InventoryStore.class}; the type as written. */
    record ClassLiteral(Span span, String type) implements Expression {}

    /** A name on its own: a variable, a field, or the beginning of a type's name. */
    record Name(Span span, String name, CompilerFacts facts) implements Expression {}

    /** {@code target.name} */
    record Select(Span span, Expression target, String name, CompilerFacts facts) implements Expression {}

    /** A method call. The receiver is empty for an unqualified call. */
    record Call(Span span, Optional<Expression> receiver, String name, List<Expression> arguments, CompilerFacts facts)
            implements Expression {}

    /**
     * {@code new type(arguments) { body }}
     *
     * @param type as written, without its type arguments
     * @param outer the enclosing object in {@code outer.new Inner()}
     */
    record New(
            Span span,
            String type,
            List<Expression> arguments,
            Optional<TypeDeclaration> body,
            CompilerFacts facts,
            Optional<Expression> outer)
            implements Expression {
        public New(
                Span span,
                String type,
                List<Expression> arguments,
                Optional<TypeDeclaration> body,
                CompilerFacts facts) {
            this(span, type, arguments, body, facts, Optional.empty());
        }
    }

    /** An array creation. It has no elements if only a length is given. */
    record Array(Span span, List<Expression> elements) implements Expression {}

    /** A chain of {@code +}: string concatenation or addition, depending on the operands. */
    record Concatenation(Span span, List<Expression> parts, CompilerFacts facts) implements Expression {}

    /** {@code condition ? whenTrue : whenFalse} */
    record Conditional(Span span, Expression condition, Expression whenTrue, Expression whenFalse)
            implements Expression {}

    /** A switch expression. */
    record Switch(Span span, Expression selector, List<Statement.Case> cases) implements Expression {}

    /**
     * A lambda. An expression body is wrapped in a {@link Statement.Return}.
     *
     * @param expression whether the body is an expression
     * @param givesNothing whether the functional interface returns {@code void}, if known
     */
    record Lambda(
            Span span, List<Parameter> parameters, Statement body, boolean expression, Optional<Boolean> givesNothing)
            implements Expression {}

    /** {@code target::name} */
    record Reference(Span span, Expression target, String name, CompilerFacts facts, Optional<Boolean> givesNothing)
            implements Expression {}

    /**
     * {@code target = value} and its compound forms.
     *
     * @param operator {@code =}, {@code +=}, …
     */
    record Assignment(Span span, Expression target, String operator, Expression value) implements Expression {}

    /** {@code array[index]} */
    record Element(Span span, Expression array, Expression index) implements Expression {}

    /** A cast. */
    record Cast(Span span, String type, Expression value) implements Expression {}

    /**
     * Any other operator and its operands. Postfix increment is {@code x++}, and the right operand of
     * {@code instanceof} is a {@link TypePattern}.
     */
    record Operation(Span span, String operator, List<Expression> operands) implements Expression {}

    /** An annotation as the value of another. */
    record Annotated(Span span, Annotation annotation) implements Expression {}

    /** An expression that exceeds the nesting limit and was not converted. */
    record TooDeep(Span span) implements Expression {}

    /**
     * A type or record pattern after {@code instanceof} or {@code case}. The name is empty if it declares no variable.
     */
    record TypePattern(Span span, WrittenType type, String name, List<Expression> components) implements Expression {}
}
