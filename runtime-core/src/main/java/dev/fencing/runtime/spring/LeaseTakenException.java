package dev.fencing.runtime.spring;

import dev.fencing.runtime.JobId;

/**
 * Thrown instead of running a {@code @FencedJob} method whose name is taken, if its {@code ifTaken} asks for that.
 * Nothing has been done. Let it reach the scheduler or broker, which should try again after a delay.
 */
public final class LeaseTakenException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String name;

    LeaseTakenException(String name) {
        super("The job " + JobId.of(name).printable()
                + " did not run, because another run holds its name or its minimum interval has not"
                + " passed. Try again later.");
        this.name = name;
    }

    /** Returns the name of the lease. */
    public String name() {
        return name;
    }
}
