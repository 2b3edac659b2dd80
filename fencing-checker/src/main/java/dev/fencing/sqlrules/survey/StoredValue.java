package dev.fencing.sqlrules.survey;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What is known about a value that a statement stores or compares. */
public record StoredValue(Kind kind, List<String> constants) {
    public static final StoredValue UNKNOWN = of(Kind.UNKNOWN);

    /** How the value is made. */
    public enum Kind {
        NULL,
        CONSTANT,
        NOW,
        LATER,
        INCREMENT,
        RANDOM,
        /** A column of a joined table, in a condition. */
        JOINED,
        UNKNOWN
    }

    public static StoredValue of(Kind kind) {
        return new StoredValue(kind, List.of());
    }

    public static StoredValue constant(String value) {
        return new StoredValue(Kind.CONSTANT, List.of(value));
    }

    /** Joins the values of two branches or callers. */
    public StoredValue or(StoredValue other) {
        return kind == other.kind
                ? new StoredValue(
                        kind,
                        Stream.concat(constants.stream(), other.constants.stream())
                                .distinct()
                                .toList())
                : UNKNOWN;
    }

    /** Finding a value can mean following all callers, and most columns are never asked for. */
    public static Supplier<StoredValue> lazily(Supplier<StoredValue> value) {
        List<StoredValue> found = new ArrayList<>(1);
        return () -> {
            if (found.isEmpty()) {
                found.add(value.get());
            }
            return found.get(0);
        };
    }
}
