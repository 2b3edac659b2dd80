package dev.fencing.sql;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What is known about the Java value that a program binds to an SQL parameter. The value may be a base value plus a
 * constant, as in {@code epoch + 1}.
 *
 * @param identity names the base value; two parameters have the same identity only if their base value is the same
 * @param increment the positive constant that is added to the base value, or 0
 * @param selected the query column from which the base value was read earlier in the same transaction
 * @param constant the value, if it is the same in every execution
 * @param kind how the value was produced, as far as that is known
 * @param read the query column from which the base value was read, in whichever transaction
 * @param choices the constants of which the value is one, if there are several
 */
public record BoundValue(
        String identity,
        long increment,
        Optional<Selected> selected,
        Optional<Constant> constant,
        Kind kind,
        Optional<Selected> read,
        List<Constant> choices) {

    /** Creates a value that is no choice of constants, and that was not read in another transaction. */
    public BoundValue(
            String identity, long increment, Optional<Selected> selected, Optional<Constant> constant, Kind kind) {
        this(identity, increment, selected, constant, kind, Optional.empty(), List.of());
    }

    /** How a value was produced. */
    public enum Kind {
        /** The value was read from the program's clock. */
        PRESENT_TIME,
        /** The value contains a random UUID that was generated in the same call of the Java method. */
        UNIQUE,
        /** Other code passes the value: the column that it has read, or one of the choices for it or its elements. */
        PASSED,
        OTHER
    }

    /**
     * A result column of a query, from which the program read a value.
     *
     * @param column the column's label, or its position counted from 1
     * @param bound returns the value that is bound to a parameter of the query
     */
    public record Selected(Tokens query, String column, Function<Token, Optional<BoundValue>> bound) {

        /** Returns the constant that is bound to each parameter of the query, where that is known. */
        public List<Optional<Constant>> constants() {
            return query.parameters()
                    .map(token -> bound.apply(token).flatMap(BoundValue::constant))
                    .toList();
        }

        public String queryText() {
            return query.asWritten();
        }
    }

    /**
     * A constant Java value, as the SQL literal that could replace the parameter.
     *
     * @param enumNames for an enum constant, the names of all constants of its enum; otherwise empty. {@code value} is
     *     then the constant's name, although the database library may store something else, such as its ordinal.
     */
    public record Constant(TokenKind kind, String value, List<String> enumNames) {

        public static Constant ofEnum(String name, List<String> allNames) {
            return new Constant(TokenKind.STRING, name, allNames);
        }

        public boolean isNumber() {
            return kind == TokenKind.NUMBER;
        }

        /** Whether it is a string, and not the name of an enum constant. */
        public boolean isText() {
            return kind == TokenKind.STRING && enumNames.isEmpty();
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

    /** Returns this value with the constants that other code passes for it. */
    public BoundValue passing(List<Constant> constants) {
        return new BoundValue(identity, increment, selected, constant, Kind.PASSED, read, constants);
    }

    /** Returns this value as one that other code has read from a column. */
    public BoundValue passing(Selected column) {
        return new BoundValue(identity, increment, selected, constant, Kind.PASSED, Optional.of(column), choices);
    }

    /** Returns this value without what only other code shows about it. */
    public BoundValue withoutPassed() {
        return kind == Kind.PASSED ? new BoundValue(identity, increment, selected, constant, Kind.OTHER) : this;
    }

    public BoundValue with(Selected query) {
        return new BoundValue(identity, increment, Optional.of(query), constant, kind);
    }

    public BoundValue with(Optional<Constant> value) {
        return new BoundValue(identity, increment, selected, value, kind);
    }
}
