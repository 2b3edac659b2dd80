package dev.fencing.code.commit.state;

import java.util.Optional;

/**
 * What is known about a value by which code can learn whether a check has found its row.
 *
 * @param number the value of a {@code NUMBER}
 * @param name the name of an {@code ENUM} constant, or the value of a {@code TEXT}
 */
public record Constant(Kind kind, long number, String name) {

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

    public static final Constant UNKNOWN = new Constant(Kind.UNKNOWN);
    public static final Constant NULL = new Constant(Kind.NULL);
    public static final Constant TRUE = new Constant(Kind.TRUE);
    public static final Constant FALSE = new Constant(Kind.FALSE);
    public static final Constant NOT_NULL = new Constant(Kind.NOT_NULL);

    /** A list or an optional that is not empty. */
    public static final Constant ROWS = new Constant(Kind.ROWS);

    public static final Constant NO_ROWS = new Constant(Kind.NO_ROWS);

    /** A result set without rows. Unlike an empty list, it does not throw when it is asked for its first row. */
    public static final Constant EMPTY_CURSOR = new Constant(Kind.EMPTY_CURSOR);

    private Constant(Kind kind) {
        this(kind, 0, "");
    }

    public static Constant of(boolean truth) {
        return truth ? TRUE : FALSE;
    }

    public static Constant of(long number) {
        return new Constant(Kind.NUMBER, number, "");
    }

    public static Constant ofEnum(String name) {
        return new Constant(Kind.ENUM, 0, name);
    }

    /** Returns the update count of a statement that selects one row by its key. */
    public static Constant count(boolean found) {
        return of(found ? 1 : 0);
    }

    public static Constant rows(boolean found) {
        return found ? ROWS : NO_ROWS;
    }

    public static Constant ofText(String text) {
        return new Constant(Kind.TEXT, 0, text);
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

    public Constant not() {
        return isBoolean() ? of(kind == Kind.FALSE) : UNKNOWN;
    }

    /** Returns the result of {@code ==}. Code cannot compare the constants of different enums, so names suffice. */
    Constant isEqualTo(Constant other) {
        if (!isKnown() || !other.isKnown()) {
            return UNKNOWN;
        }
        boolean testsForNull = kind == Kind.NULL || other.kind == Kind.NULL;
        return testsForNull || (isOneValue() && other.isOneValue()) ? of(equals(other)) : UNKNOWN;
    }

    Constant join(Constant other) {
        return isKnown() && kind == other.kind && equals(other) ? this : UNKNOWN;
    }

    /** The other kinds stand for many objects, of which two may or may not be the same. */
    private boolean isOneValue() {
        return isBoolean() || isNumber() || kind == Kind.ENUM;
    }
}
