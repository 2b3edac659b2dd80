package dev.fencing.sql;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The value that a program binds to a parameter.
 *
 * @param identity equal for two parameters only if they are computed from the same value
 * @param increment the positive constant that is added to that value, or 0
 * @param selected the query that returned that value earlier in the same transaction
 * @param constant the value, if it is the same in every execution
 * @param kind what is known about how it was produced
 */
public record BoundValue(
        String identity, long increment, Optional<Selected> selected, Optional<Constant> constant, Kind kind) {

    /** Creates a value that is not constant. If {@code incremented}, the increment is 1. */
    public BoundValue(String identity, boolean incremented, Optional<Selected> selected) {
        this(identity, incremented ? 1 : 0, selected, Optional.empty(), Kind.OTHER);
    }

    /** How a value was produced. */
    public enum Kind {
        /** It is a reading of the program's clock. */
        PRESENT_TIME,
        /** It contains a random UUID that this execution of the method generated. */
        UNIQUE,
        OTHER
    }

    /**
     * A result column, by its label or by its position counted from 1.
     *
     * @param bound returns what is bound to a parameter of the query
     */
    public record Selected(Tokens query, String column, Function<Token, Optional<BoundValue>> bound) {

        /** Creates the column of a query whose parameter values are unknown. */
        public Selected(Tokens query, String column) {
            this(query, column, token -> Optional.empty());
        }
    }

    /**
     * A value as the SQL literal that could replace the parameter.
     *
     * @param enumNames if it is an enum constant, the names of all constants of its type. The value is then its name,
     *     although the library may store something else.
     */
    public record Constant(TokenKind kind, String value, List<String> enumNames) {

        public static Constant ofEnum(String name, List<String> allNames) {
            return new Constant(TokenKind.STRING, name, allNames);
        }

        public boolean isNumber() {
            return kind == TokenKind.NUMBER;
        }

        public static Constant string(String value) {
            return new Constant(TokenKind.STRING, value, List.of());
        }

        /** Converts a Java literal, if it is a decimal integer, a boolean or {@code null}. */
        public static Optional<Constant> ofLiteral(String java) {
            if (java.matches("(0|[1-9]\\d{0,17})[lL]?")) {
                return Optional.of(new Constant(TokenKind.NUMBER, java.replaceFirst("[lL]", ""), List.of()));
            }
            return Optional.of(java)
                    .filter(List.of("true", "false", "null")::contains)
                    .map(word -> new Constant(TokenKind.WORD, word, List.of()));
        }
    }

    /** Returns a value of which only the identity is known. */
    public static BoundValue named(String identity) {
        return new BoundValue(identity, 0, Optional.empty(), Optional.empty(), Kind.OTHER);
    }

    public boolean incremented() {
        return increment > 0;
    }

    public BoundValue plus(long more) {
        return new BoundValue(identity, increment + more, selected, Optional.empty(), kind);
    }

    public BoundValue with(Selected query) {
        return new BoundValue(identity, increment, Optional.of(query), constant, kind);
    }

    public BoundValue with(Optional<Constant> value) {
        return new BoundValue(identity, increment, selected, value, kind);
    }
}
