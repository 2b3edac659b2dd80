package dev.fencing.runtime.boot;

import org.jspecify.annotations.Nullable;

/** Thrown at startup for a database that no setting of the runtime would make usable. */
final class UnusableDatabaseException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    UnusableDatabaseException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
