package dev.fencing.runtime;

import java.time.Duration;

/**
 * A point in time, such as the end of a lease, on this process's monotonic clock ({@link System#nanoTime}).
 *
 * @param nanos a value of that clock
 */
record Deadline(long nanos) {

    /** Returns the end of a lease, counted from a clock value that was taken before the request was sent. */
    static Deadline of(long askedAtNanos, Duration lease) {
        return new Deadline(askedAtNanos + lease.toNanos());
    }

    static Deadline after(Duration duration) {
        return of(System.nanoTime(), duration);
    }

    Deadline orLater(Deadline other) {
        return other.nanos - nanos > 0 ? other : this;
    }

    boolean hasPassed() {
        return nanos - System.nanoTime() < 0;
    }

    Duration remaining() {
        return Duration.ofNanos(nanos - System.nanoTime());
    }
}
