package dev.fencing.code.library;

/**
 * An answer that may be uncertain, such as whether a pointcut selects a method. Only a certain answer can be negated.
 */
public enum Match {
    NEVER,
    MAYBE,
    ALWAYS;

    static Match of(boolean isPossible, boolean isCertain) {
        return isCertain ? ALWAYS : isPossible ? MAYBE : NEVER;
    }

    Match and(Match other) {
        return compareTo(other) < 0 ? this : other;
    }

    Match or(Match other) {
        return compareTo(other) > 0 ? this : other;
    }

    Match not() {
        return of(this != ALWAYS, this == NEVER);
    }

    /** Returns the answer if it is not known which of two applies. */
    public Match either(Match other) {
        return this == other ? this : MAYBE;
    }
}
