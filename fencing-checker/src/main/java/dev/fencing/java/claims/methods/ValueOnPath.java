package dev.fencing.java.claims.methods;

import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.BoundValue;

/** What is known about a value on one path through a claim method. A container has the value of its elements. */
sealed interface ValueOnPath {

    enum Plain implements ValueOnPath {
        UNKNOWN,
        TRUE,
        FALSE,
        NULL,
        EMPTY,
        /** The keys or rows of claims that have changed their rows. */
        WON
    }

    /** An enum constant. */
    record Named(String name) implements ValueOnPath {}

    /** A number. {@code isShort} is set for the count of a claim that has missed some of its rows. */
    record Range(long least, long most, boolean isShort) implements ValueOnPath {
        static final Range ZERO = new Range(0, 0, false);
        static final Range POSITIVE = new Range(1, Long.MAX_VALUE, false);

        /** The size of a collection that says nothing about the number of claimed keys. */
        static final Range OTHER_SIZE = new Range(1, Integer.MAX_VALUE, false);

        /** Keeps only whether the sum is 0, so that a loop has few states. */
        ValueOnPath plus(Range other) {
            return least < 0 || other.least < 0
                    ? Plain.UNKNOWN
                    : new Range(
                            least > 0 || other.least > 0 ? 1 : 0,
                            most == 0 && other.most == 0 ? 0 : Long.MAX_VALUE,
                            isShort || other.isShort);
        }
    }

    /** An epoch for which no claim is known to have been won. Later constants need more evidence. */
    enum Candidate implements ValueOnPath {
        ONE,
        /** A collection whose last element the current iteration may still claim. */
        LAST,
        MANY
    }

    /** The result of a query that may select other rows than those that the claim changed. */
    record OtherRows(Span query) implements ValueOnPath {}

    static ValueOnPath of(boolean truth) {
        return truth ? Plain.TRUE : Plain.FALSE;
    }

    static ValueOnPath of(BoundValue.Constant constant) {
        if (constant.isNumber()) {
            long number = Long.parseLong(constant.value());
            return new Range(number, number, false);
        } else if (!constant.enumNames().isEmpty()) {
            return new Named(constant.value());
        }
        return switch (constant.isText() ? "" : constant.value()) {
            case "true" -> Plain.TRUE;
            case "false" -> Plain.FALSE;
            case "null" -> Plain.NULL;
            default -> Plain.UNKNOWN;
        };
    }

    default boolean is(ValueOnPath other) {
        return equals(other);
    }

    default boolean isUnproved() {
        return this instanceof Candidate || this instanceof OtherRows;
    }

    default boolean mayBe(boolean truth) {
        return !is(of(!truth));
    }

    default ValueOnPath negated() {
        return is(Plain.TRUE) || is(Plain.FALSE) ? of(is(Plain.FALSE)) : Plain.UNKNOWN;
    }

    default ValueOnPath element() {
        return this instanceof Candidate ? Candidate.ONE : is(Plain.EMPTY) ? Plain.UNKNOWN : this;
    }

    /** Returns the value of something that unknown code computes from this value and another. */
    default ValueOnPath with(ValueOnPath other) {
        if (this instanceof Candidate one && other instanceof Candidate two) {
            return one.compareTo(two) > 0 ? one : two;
        } else if (isUnproved() && !(other instanceof OtherRows)) {
            return this;
        }
        return other.isUnproved() ? other : Plain.UNKNOWN;
    }

    default ValueOnPath plus(ValueOnPath other) {
        if ((is(Plain.WON) && other instanceof Range) || (this instanceof Range && other.is(Plain.WON))) {
            return Plain.WON;
        }
        return this instanceof Range one && other instanceof Range two ? one.plus(two) : with(other);
    }

    default ValueOnPath equalTo(ValueOnPath other) {
        if (is(Plain.NULL) || other.is(Plain.NULL)) {
            return is(Plain.UNKNOWN) || other.is(Plain.UNKNOWN) ? Plain.UNKNOWN : of(is(other));
        } else if (lessThan(other).is(Plain.TRUE) || other.lessThan(this).is(Plain.TRUE)) {
            return Plain.FALSE;
        } else if (lessThan(other).is(Plain.FALSE) && other.lessThan(this).is(Plain.FALSE)) {
            return Plain.TRUE;
        }
        return isConstant() && other.isConstant() ? of(is(other)) : Plain.UNKNOWN;
    }

    default ValueOnPath lessThan(ValueOnPath other) {
        if (!(this instanceof Range one && other instanceof Range two)) {
            return Plain.UNKNOWN;
        }
        // The number of keys is positive, and is what the count of a complete claim would be.
        if (one.most() < two.least() || (one.isShort() && two.is(Range.POSITIVE))) {
            return Plain.TRUE;
        }
        return one.least() >= two.most() ? Plain.FALSE : Plain.UNKNOWN;
    }

    private boolean isConstant() {
        return is(Plain.TRUE) || is(Plain.FALSE) || this instanceof Named;
    }
}
