package dev.fencing.sql.syntax;

import dev.fencing.sql.Tokens;
import java.util.List;
import java.util.Optional;

/** A condition, taken apart down to the comparisons. Their operands are still text. */
public sealed interface BooleanExpression {

    /**
     * Parses a condition. A later call for the same tokens of a statement returns the same tree.
     *
     * @param pipesMayBeOr whether {@code ||} may mean OR, as in MySQL
     */
    static BooleanExpression of(Tokens condition, boolean pipesMayBeOr) {
        TokenCursor code = TokenCursor.of(condition);
        return code.parseOnce(
                BooleanExpression.class, pipesMayBeOr, () -> new BooleanExpressionParser(code, pipesMayBeOr).parse());
    }

    /** Splits a condition at its outermost ANDs. Returns it whole if it has, or may have, an OR at that level. */
    static List<Tokens> conjuncts(Tokens condition) {
        return new BooleanExpressionParser(TokenCursor.of(condition), true).conjuncts();
    }

    /**
     * All parts hold.
     *
     * @param certain whether it is a conjunction in every database ({@code &&} is one in MySQL alone)
     */
    record And(List<BooleanExpression> parts, boolean certain) implements BooleanExpression {
        public And {
            parts = List.copyOf(parts);
        }
    }

    /**
     * One of the parts holds.
     *
     * @param certain whether it is a disjunction in every database ({@code ||} is one in MySQL alone)
     */
    record Or(List<BooleanExpression> parts, boolean certain) implements BooleanExpression {
        public Or {
            parts = List.copyOf(parts);
        }
    }

    record Not(BooleanExpression part) implements BooleanExpression {}

    /** {@code (…) IS TRUE}, {@code (…) IS NOT FALSE}, … */
    record Is(BooleanExpression part, boolean truth, boolean negated) implements BooleanExpression {}

    record Comparison(Tokens left, Operator operator, Tokens right) implements BooleanExpression {}

    /**
     * {@code a IS [NOT] DISTINCT FROM b}: a comparison that is never unknown, and so says nothing of NULL.
     *
     * @param equal whether it asks for the same value ({@code NOT})
     */
    record Distinction(Tokens left, Tokens right, boolean equal) implements BooleanExpression {

        /** The comparison that has the same truth where neither side is NULL. */
        public Comparison asComparison(boolean same) {
            return new Comparison(left, same ? Operator.EQUAL : Operator.DIFFERENT, right);
        }
    }

    record NullTest(Tokens operand, boolean negated) implements BooleanExpression {}

    record Between(Tokens operand, Tokens low, Tokens high, boolean negated) implements BooleanExpression {}

    /**
     * Anything else: all that is known of it is its place.
     *
     * @param why if it is more than a condition of another kind, what is wrong with it
     */
    record Opaque(Tokens tokens, Optional<String> why) implements BooleanExpression {}

    /** How two values are compared. */
    enum Operator {
        LESS,
        LESS_OR_EQUAL,
        EQUAL,
        DIFFERENT,
        GREATER_OR_EQUAL,
        GREATER;

        /** What holds exactly if this one does not, provided that neither side is NULL. */
        public Operator negated() {
            return switch (this) {
                case LESS -> GREATER_OR_EQUAL;
                case LESS_OR_EQUAL -> GREATER;
                case EQUAL -> DIFFERENT;
                case DIFFERENT -> EQUAL;
                case GREATER_OR_EQUAL -> LESS;
                case GREATER -> LESS_OR_EQUAL;
            };
        }

        /** The same comparison with its sides exchanged. */
        public Operator mirrored() {
            return switch (this) {
                case LESS -> GREATER;
                case LESS_OR_EQUAL -> GREATER_OR_EQUAL;
                case EQUAL -> EQUAL;
                case DIFFERENT -> DIFFERENT;
                case GREATER_OR_EQUAL -> LESS_OR_EQUAL;
                case GREATER -> LESS;
            };
        }
    }
}
