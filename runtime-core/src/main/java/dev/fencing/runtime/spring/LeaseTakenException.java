package dev.fencing.runtime.spring;

import dev.fencing.runtime.JobId;
import java.util.Optional;

/**
 * Thrown instead of running a {@code @FencedJob} method whose name is taken, if its {@code ifTaken} asks for that.
 * Nothing has been done. Let it reach the scheduler or broker, which should try again after a delay.
 */
public final class LeaseTakenException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String name;

    LeaseTakenException(String name, Optional<String> pauseReason) {
        super("The job " + JobId.of(name).printable() + " did not run, because "
                + pauseReason
                        .map(reason -> "an operator has paused it, with the reason: " + reason)
                        .orElse("another run holds its name or its minimum interval has not passed")
                + ". Try again later.");
        this.name = name;
    }

    /** Returns the name of the lease. */
    public String name() {
        return name;
    }
}
