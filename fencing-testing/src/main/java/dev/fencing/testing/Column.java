package dev.fencing.testing;

import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A column of a {@link Table}.
 *
 * @param sql its quoted name
 * @param asText the expression that gives its exact value as text, with bytes in hexadecimal
 */
record Column(String name, String sql, String asText, boolean isBinary, boolean isTime, boolean isGenerated) {

    /** The database makes the text, because drivers round numbers, shift times and decode bytes. */
    static Column of(Dialect dialect, String name, String sql, String type, boolean isGenerated) {
        boolean isBinary = switch (dialect) {
            case POSTGRESQL -> false;
            case MYSQL -> type.matches(".*(binary|blob|point|linestring|polygon)|geom.*|bit|vector");
            case H2 -> type.matches("binary.*|java_object|json|geometry");
        };
        String asText = switch (dialect) {
            case POSTGRESQL -> "CAST(%s AS text)";
            // MySQL prints only six digits of a FLOAT.
            case MYSQL ->
                isBinary
                        ? "HEX(CAST(%s AS BINARY))"
                        : type.equals("float") ? "CAST(%s + 0e0 AS CHAR)" : "CAST(%s AS CHAR)";
            case H2 -> isBinary ? "RAWTOHEX(CAST(%s AS VARBINARY))" : "CAST(%s AS VARCHAR)";
        };
        return new Column(
                name, sql, asText.formatted(sql), isBinary, type.matches("timestamp.*|datetime"), isGenerated);
    }

    /** Returns the parameter that stores a value which {@link #asText} has given. */
    @Nullable
    Object parameter(@Nullable String text) {
        return isBinary && text != null ? HexFormat.of().parseHex(text) : text;
    }
}
