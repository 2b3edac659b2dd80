package dev.fencing.sqlrules.survey;

import java.util.function.Supplier;

/** A test of one column, anywhere in a condition. */
public record ColumnTest(String column, Kind kind, Supplier<StoredValue> value) {
    /** What is asked. */
    public enum Kind {
        EQUALS,
        LESS,
        IS_NULL,
        /** Its test is an alternative to that of another column: {@code status = 0 OR lease < now()}. */
        ALTERNATIVE,
        /** Java compares it with the value, and may go on with either outcome. */
        COMPARED,
        /** Java compares it with another time, and may go on with either outcome. */
        ORDERED
    }

    public ColumnTest(String column, Kind kind) {
        this(column, kind, () -> StoredValue.UNKNOWN);
    }
}
