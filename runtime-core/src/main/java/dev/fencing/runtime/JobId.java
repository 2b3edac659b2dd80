package dev.fencing.runtime;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * The identity of a job: the primary key of its row in the job table.
 *
 * @param value a {@link Long}, {@link UUID} or non-empty {@link String}, bound as it is to the job table's id column
 */
public record JobId(Object value) {

    /** Accepts a key as a JDBC driver returns it. Any integer type is converted to {@link Long}. */
    public JobId {
        value = wholeAsLong(value);
        boolean isText = value instanceof String text && !text.isEmpty();
        if (!isText && !(value instanceof Long) && !(value instanceof UUID)) {
            throw new IllegalArgumentException("A job id must be a long, a UUID or a non-empty string, not " + value
                    + " of " + value.getClass() + ".");
        }
        // Drivers send half of a surrogate pair as '?', which would be another job's id.
        if (value instanceof String text && !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new IllegalArgumentException("The job id " + printable(text)
                    + " contains half of a surrogate pair. Do not cut text in the middle of a character.");
        }
    }

    /**
     * Converts any whole number that fits to a {@link Long}. Drivers return BigInteger, BigDecimal or Short for
     * {@code BIGINT UNSIGNED}, {@code NUMERIC(19)} and {@code SMALLINT} keys.
     */
    private static Object wholeAsLong(Object value) {
        if (value instanceof BigDecimal number && number.stripTrailingZeros().scale() <= 0) {
            return wholeAsLong(number.toBigInteger());
        }
        boolean fits = value instanceof BigInteger number && number.bitLength() < Long.SIZE;
        boolean isShorter = value instanceof Integer || value instanceof Short || value instanceof Byte;
        return fits || isShorter ? (Object) ((Number) value).longValue() : value;
    }

    /** Returns the id for a numeric key. */
    public static JobId of(long value) {
        return new JobId(value);
    }

    /** Returns the id for a text key. */
    public static JobId of(String value) {
        return new JobId(value);
    }

    /** Returns the id for a UUID key. */
    public static JobId of(UUID value) {
        return new JobId(value);
    }

    /** Returns the key for a log or message, with control characters such as line breaks written as escapes. */
    public String printable() {
        return printable(toString());
    }

    private static String printable(String text) {
        StringBuilder printed = new StringBuilder();
        text.codePoints().forEach(point -> {
            switch (Character.getType(point)) {
                case Character.CONTROL, Character.SURROGATE, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                    printed.append(String.format("\\u%04x", point));
                default -> printed.appendCodePoint(point);
            }
        });
        return printed.toString();
    }

    /** Returns the key as a string. */
    @Override
    public String toString() {
        return value.toString();
    }
}
