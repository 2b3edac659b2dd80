package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Tokens;
import java.util.List;
import java.util.Optional;

/**
 * The syntax tree of an SQL condition. Its leaves are comparisons and similar tests, whose operands are left as
 * unparsed tokens.
 */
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

    /**
     * Splits a condition at its ANDs, also inside parentheses. If it has an OR outside parentheses, or text that is
     * added at run time may contain one, returns the whole condition as the only element.
     */
    static List<Tokens> conjuncts(Tokens condition) {
        return new BooleanExpressionParser(TokenCursor.of(condition), true).conjuncts();
    }

    /**
     * Conditions joined by AND.
     *
     * @param certain false if the operator is written {@code &&}, which means AND in MySQL but something else in other
     *     databases
     */
    record And(List<BooleanExpression> parts, boolean certain) implements BooleanExpression {
        public And {
            parts = List.copyOf(parts);
        }
    }

    /**
     * Conditions joined by OR.
     *
     * @param certain false if the operator is written {@code ||}, which means OR in MySQL but concatenation in other
     *     databases
     */
    record Or(List<BooleanExpression> parts, boolean certain) implements BooleanExpression {
        public Or {
            parts = List.copyOf(parts);
        }
    }

    record Not(BooleanExpression part) implements BooleanExpression {}

    /** A truth test of a condition in parentheses, such as {@code (a < b) IS TRUE} or {@code (a < b) IS NOT FALSE}. */
    record Is(BooleanExpression part, boolean truth, boolean negated) implements BooleanExpression {}

    record Comparison(Tokens left, Operator operator, Tokens right) implements BooleanExpression {}

    /**
     * The null-safe comparison {@code a IS [NOT] DISTINCT FROM b}, whose result is never NULL.
     *
     * @param equal whether it tests for equality ({@code IS NOT DISTINCT})
     */
    record Distinction(Tokens left, Tokens right, boolean equal) implements BooleanExpression {

        /**
         * Returns {@code left = right} if {@code same}, otherwise {@code left <> right}. These can replace the
         * null-safe comparison if neither operand is NULL.
         */
        public Comparison asComparison(boolean same) {
            return new Comparison(left, same ? Operator.EQUAL : Operator.DIFFERENT, right);
        }
    }

    record NullTest(Tokens operand, boolean negated) implements BooleanExpression {}

    record Between(Tokens operand, Tokens low, Tokens high, boolean negated) implements BooleanExpression {}

    /**
     * A condition that the parser leaves as tokens, such as {@code a LIKE b}. It proves nothing, unless a check
     * recognises it with {@link InPredicate}, {@link TruthPredicate} or {@link Query#inExists}.
     *
     * @param why the reason to report if the condition is malformed or unsafe, and not merely unsupported
     */
    record Opaque(Tokens tokens, Optional<SyntaxFault> why) implements BooleanExpression {}

    /** A comparison operator. */
    enum Operator {
        LESS,
        LESS_OR_EQUAL,
        EQUAL,
        DIFFERENT,
        GREATER_OR_EQUAL,
        GREATER;

        /**
         * Returns the operator with the opposite result, such as {@code >=} for {@code <}. This holds only if neither
         * operand is NULL.
         */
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

        /**
         * Returns the operator that has the same meaning if the operands are swapped, such as {@code >} for {@code <}.
         */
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
