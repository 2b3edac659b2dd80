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
 * @param presentTime whether it is a reading of the program's clock
 */
public record BoundValue(
        String identity,
        long increment,
        Optional<Selected> selected,
        Optional<Constant> constant,
        boolean presentTime) {

    /**
     * A result column, by its label or by its position counted from 1.
     *
     * @param bound returns what is bound to a parameter of the query
     */
    public record Selected(Tokens query, String column, Function<Token, Optional<BoundValue>> bound) {}

    /**
     * A value as the SQL literal that could replace the parameter.
     *
     * @param enumNames if it is an enum constant, the names of all constants of its type. The value is then its name,
     *     although the library may store something else.
     */
    public record Constant(TokenKind kind, String value, List<String> enumNames) {}

    /** Returns a value of which only the identity is known. */
    public static BoundValue named(String identity) {
        return new BoundValue(identity, 0, Optional.empty(), Optional.empty(), false);
    }

    public boolean incremented() {
        return increment > 0;
    }

    public BoundValue with(Selected query) {
        return new BoundValue(identity, increment, Optional.of(query), constant, presentTime);
    }

    public BoundValue with(Optional<Constant> value) {
        return new BoundValue(identity, increment, selected, value, presentTime);
    }
}
