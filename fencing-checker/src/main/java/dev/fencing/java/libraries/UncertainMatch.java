package dev.fencing.java.libraries;

/**
 * An answer that may be uncertain, such as whether a pointcut selects a method. Only a certain answer can be negated.
 */
public enum UncertainMatch {
    NEVER,
    MAYBE,
    ALWAYS;

    static UncertainMatch of(boolean isPossible, boolean isCertain) {
        return isCertain ? ALWAYS : isPossible ? MAYBE : NEVER;
    }

    UncertainMatch and(UncertainMatch other) {
        return compareTo(other) < 0 ? this : other;
    }

    UncertainMatch or(UncertainMatch other) {
        return compareTo(other) > 0 ? this : other;
    }

    UncertainMatch not() {
        return of(this != ALWAYS, this == NEVER);
    }

    /** Returns the answer if it is not known which of two applies. */
    public UncertainMatch either(UncertainMatch other) {
        return this == other ? this : MAYBE;
    }
}
