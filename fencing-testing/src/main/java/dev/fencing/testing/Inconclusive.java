package dev.fencing.testing;

import org.jspecify.annotations.Nullable;

/** The test has shown nothing, so it fails. The message says what to change. */
final class Inconclusive extends AssertionError {
    private static final long serialVersionUID = 1L;

    Inconclusive(String why) {
        this(why, null);
    }

    Inconclusive(String why, @Nullable Throwable cause) {
        super("Inconclusive: " + why, cause);
    }
}
