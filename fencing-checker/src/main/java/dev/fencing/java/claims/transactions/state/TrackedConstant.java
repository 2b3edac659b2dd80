package dev.fencing.java.claims.transactions.state;

import java.util.Optional;

/**
 * What is known about a value by which code can learn whether a check has found its row.
 *
 * @param number the value of a {@code NUMBER}
 * @param name the name of an {@code ENUM} constant, or the value of a {@code TEXT}
 */
public record TrackedConstant(Kind kind, long number, String name) {

    public enum Kind {
        UNKNOWN,
        NULL,
        TRUE,
        FALSE,
        NUMBER,
        ENUM,
        TEXT,
        NOT_NULL,
        ROWS,
        NO_ROWS,
        EMPTY_CURSOR
    }

    public static final TrackedConstant UNKNOWN = new TrackedConstant(Kind.UNKNOWN);
    public static final TrackedConstant NULL = new TrackedConstant(Kind.NULL);
    public static final TrackedConstant TRUE = new TrackedConstant(Kind.TRUE);
    public static final TrackedConstant FALSE = new TrackedConstant(Kind.FALSE);
    public static final TrackedConstant NOT_NULL = new TrackedConstant(Kind.NOT_NULL);

    /** A list or an optional that is not empty. */
    public static final TrackedConstant ROWS = new TrackedConstant(Kind.ROWS);

    public static final TrackedConstant NO_ROWS = new TrackedConstant(Kind.NO_ROWS);

    /** A result set without rows. Unlike an empty list, it does not throw when it is asked for its first row. */
    public static final TrackedConstant EMPTY_CURSOR = new TrackedConstant(Kind.EMPTY_CURSOR);

    private TrackedConstant(Kind kind) {
        this(kind, 0, "");
    }

    public static TrackedConstant of(boolean truth) {
        return truth ? TRUE : FALSE;
    }

    public static TrackedConstant of(long number) {
        return new TrackedConstant(Kind.NUMBER, number, "");
    }

    public static TrackedConstant ofEnum(String name) {
        return new TrackedConstant(Kind.ENUM, 0, name);
    }

    /** Returns the update count of a statement that selects one row by its key. */
    public static TrackedConstant count(boolean found) {
        return of(found ? 1 : 0);
    }

    public static TrackedConstant rows(boolean found) {
        return found ? ROWS : NO_ROWS;
    }

    public static TrackedConstant ofText(String text) {
        return new TrackedConstant(Kind.TEXT, 0, text);
    }

    /** Returns the value as a literal of SQL. */
    public Optional<String> asSql() {
        return switch (kind) {
            case NULL, TRUE, FALSE -> Optional.of(kind.name());
            case NUMBER -> Optional.of(String.valueOf(number));

            case TEXT -> Optional.of("'" + name.replace("'", "''") + "'");
            case UNKNOWN, ENUM, NOT_NULL, ROWS, NO_ROWS, EMPTY_CURSOR -> Optional.empty();
        };
    }

    /** Whether it may be the result of a claim check, or be derived from one. */
    public boolean mayTellResult() {
        return isKnown() && kind != Kind.NOT_NULL && kind != Kind.TEXT;
    }

    public boolean isKnown() {
        return kind != Kind.UNKNOWN;
    }

    public boolean isNumber() {
        return kind == Kind.NUMBER;
    }

    public boolean isBoolean() {
        return kind == Kind.TRUE || kind == Kind.FALSE;
    }

    public TrackedConstant not() {
        return isBoolean() ? of(kind == Kind.FALSE) : UNKNOWN;
    }

    /** Returns the result of {@code ==}. Code cannot compare the constants of different enums, so names suffice. */
    TrackedConstant isEqualTo(TrackedConstant other) {
        if (!isKnown() || !other.isKnown()) {
            return UNKNOWN;
        }
        boolean testsForNull = kind == Kind.NULL || other.kind == Kind.NULL;
        return testsForNull || (isOneValue() && other.isOneValue()) ? of(equals(other)) : UNKNOWN;
    }

    TrackedConstant join(TrackedConstant other) {
        return isKnown() && kind == other.kind && equals(other) ? this : UNKNOWN;
    }

    /** The other kinds stand for many objects, of which two may or may not be the same. */
    private boolean isOneValue() {
        return isBoolean() || isNumber() || kind == Kind.ENUM;
    }
}
