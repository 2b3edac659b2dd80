package dev.fencing.testing;

import org.jspecify.annotations.Nullable;

/** The test has shown nothing, so it fails. The message says what to change. */
sealed class Inconclusive extends AssertionError {
    private static final long serialVersionUID = 1L;

    Inconclusive(String why) {
        this(why, null);
    }

    Inconclusive(String why, @Nullable Throwable cause) {
        super("Inconclusive: " + why, cause);
    }

    /** A replay has taken other steps than the undisturbed worker. */
    static final class OtherSteps extends Inconclusive {
        private static final long serialVersionUID = 1L;

        OtherSteps(String why, @Nullable Throwable cause) {
            super(why, cause);
        }
    }
}
