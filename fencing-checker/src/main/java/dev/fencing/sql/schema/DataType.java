package dev.fencing.sql.schema;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The type of a column and, for an integer type, how large its values can be.
 *
 * @param name the type as written, in upper case, such as {@code NUMBER(19)}
 * @param digits the base-10 logarithm of its largest value, such as 9.33 for a 32-bit integer; empty for a non-integer
 *     or unknown type
 */
public record DataType(String name, OptionalDouble digits) {

    /** A missing or unknown type. */
    public static final DataType UNKNOWN = new DataType("", OptionalDouble.empty());

    /** A 64-bit integer, which holds every epoch. */
    public static final DataType BIGINT = new DataType("BIGINT", OptionalDouble.of(18.96));

    /** Parses a type such as {@code bigint}, {@code NUMBER(19)}, {@code int unsigned} or {@code double precision}. */
    static DataType of(List<Token> tokens) {
        if (tokens.isEmpty()) {
            return UNKNOWN;
        }
        StringBuilder name = new StringBuilder();
        for (Token token : tokens) {
            boolean joins = name.length() == 0
                    || name.charAt(name.length() - 1) == '('
                    || name.charAt(name.length() - 1) == '.'
                    || token.kind() == TokenKind.SYMBOL;
            name.append(joins ? "" : " ").append(token.upperCase());
        }
        return new DataType(name.toString(), digits(tokens));
    }

    /**
     * Returns whether this is an integer type that is at least as wide as {@code old}. If {@code old} is not a known
     * integer type, any integer type qualifies.
     */
    public boolean holds(DataType old) {
        return digits.isPresent() && (old.digits.isEmpty() || digits.getAsDouble() >= old.digits.getAsDouble() - 1e-6);
    }

    private static OptionalDouble digits(List<Token> tokens) {
        int at = 0;
        while (at + 2 < tokens.size() && tokens.get(at + 1).is(".")) {
            at += 2;
        }
        // Only the type's first word counts. A following UNSIGNED is ignored, because it does not change the number of
        // bits.
        double digits = switch (tokens.get(at).upperCase()) {
            case "TINYINT", "INT1" -> 2.1;
            case "SMALLINT", "INT2", "SMALLSERIAL", "SERIAL2", "YEAR" -> 4.51;
            case "MEDIUMINT", "INT3", "MIDDLEINT" -> 6.92;
            case "INT", "INTEGER", "INT4", "SERIAL4", "SIGNED", "BINARY_INTEGER", "PLS_INTEGER" -> 9.33;
            // SERIAL has 64 bits in MySQL and 32 in PostgreSQL. Assume 32, so that a column is never taken for wider
            // than it is.
            case "SERIAL" -> 9.33;
            case "BIGINT", "INT8", "BIGSERIAL", "SERIAL8", "LONG", "IDENTITY" -> 18.96;
            case "HUGEINT" -> 38;
            case "NUMERIC", "DECIMAL", "DEC", "NUMBER" -> precision(tokens, at);
            default -> Double.NaN;
        };
        if (Double.isNaN(digits)) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of(digits);
    }

    /**
     * Returns the precision of {@code NUMERIC(p, s)}, or NaN if the scale is not 0, since that is not an integer type.
     */
    private static double precision(List<Token> tokens, int at) {
        if (at + 2 >= tokens.size() || !tokens.get(at + 1).is("(")) {
            return 38;
        }
        if (at + 4 < tokens.size()
                && tokens.get(at + 3).is(",")
                && !tokens.get(at + 4).value().equals("0")) {
            return Double.NaN;
        }
        String precision = tokens.get(at + 2).value();
        if (precision.equals("*")) {
            return 38;
        }
        boolean number = !precision.isEmpty()
                && precision.length() < 6
                && precision.chars().allMatch(Character::isDigit);
        return number ? Integer.parseInt(precision) : Double.NaN;
    }
}
