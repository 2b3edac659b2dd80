package dev.fencing.java.values.strings;

import dev.fencing.sql.SqlText;
import java.util.List;
import java.util.Optional;

/**
 * A string as a program builds it: literals, holes, concatenations and choices.
 *
 * <p>Long concatenations nest only on the left, and must be traversed with a loop to avoid a stack overflow.
 */
public sealed interface TextExpression {

    /** The empty string. */
    record Nothing() implements TextExpression {}

    /** Known text, with its source positions. */
    record Literal(SqlText text) implements TextExpression {}

    /**
     * Text that is only known at run time.
     *
     * @param source the start offset of the expression that computes it
     * @param parameter the index, from 0, of the method parameter that it comes from, if any
     */
    record Hole(int source, Optional<Integer> parameter) implements TextExpression {}

    /** The concatenation of two strings. */
    record Joined(TextExpression left, TextExpression right) implements TextExpression {}

    /** Text that a loop appends any number of times. It is expanded for zero, one and two iterations. */
    record Repeated(TextExpression part) implements TextExpression {}

    /** Marks a string that may also have values other than the ones described. */
    record Incomplete() implements TextExpression {}

    /** One of two strings. */
    record Choice(TextExpression one, TextExpression other) implements TextExpression {}

    /**
     * The value of a constant field.
     *
     * @param name the qualified name of the field
     * @param use the offset where it is used
     * @param value its value
     * @param here whether the field is declared in the current file, so that the positions in {@code value} are valid
     *     in it
     */
    record Constant(String name, int use, TextExpression value, boolean here) implements TextExpression {}

    /** {@code text} without its last {@code characters}. */
    record Shortened(TextExpression text, int characters) implements TextExpression {}

    /**
     * A template with arguments for its parameter holes.
     *
     * @param use the offset where the arguments are passed, to which all of the result is mapped
     */
    record Applied(TextExpression template, List<TextExpression> arguments, int use) implements TextExpression {
        public Applied {
            arguments = List.copyOf(arguments);
        }
    }

    /** Returns a string that is not written in the source, with all of its characters at one offset. */
    static TextExpression literal(String text, int source) {
        return new Literal(SqlText.builder().appendAt(text, source).build());
    }

    static TextExpression hole(int source) {
        return new Hole(source, Optional.empty());
    }

    default TextExpression then(TextExpression next) {
        if (this instanceof Nothing) {
            return next;
        }
        return next instanceof Nothing ? this : new Joined(this, next);
    }

    /** Returns a choice between two strings, with their shared prefix factored out. */
    // Comparing by value would recurse once per piece.
    @SuppressWarnings("ReferenceEquality")
    static TextExpression either(TextExpression one, TextExpression other) {
        if (one == other) {
            return one;
        }
        return Growth.commonPrefix(one, other)
                .map(prefix -> prefix.then(new Choice(
                        Growth.between(prefix, one).orElseThrow(),
                        Growth.between(prefix, other).orElseThrow())))
                .orElseGet(() -> new Choice(one, other));
    }

    /** Returns what {@code after} appends to {@code before}; empty if it was not built from {@code before}. */
    static Optional<TextExpression> growth(TextExpression before, TextExpression after) {
        return Growth.between(before, after);
    }
}
