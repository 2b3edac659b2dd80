package dev.fencing.runtime.internal.jdbc;

import java.time.Duration;

/**
 * A point in time, such as the end of a lease, on this process's monotonic clock ({@link System#nanoTime}).
 *
 * @param nanos a value of that clock
 */
public record Deadline(long nanos) {

    /** Returns the end of a lease, counted from the clock value just before its claim or renewal was sent. */
    public static Deadline of(long sentAtNanos, Duration lease) {
        return new Deadline(sentAtNanos + lease.toNanos());
    }

    public static Deadline after(Duration duration) {
        return of(System.nanoTime(), duration);
    }

    public Deadline orLater(Deadline other) {
        return other.nanos - nanos > 0 ? other : this;
    }

    public Deadline orEarlier(Deadline other) {
        return other.nanos - nanos < 0 ? other : this;
    }

    public boolean hasPassed() {
        return nanos - System.nanoTime() < 0;
    }

    public Duration remaining() {
        return Duration.ofNanos(nanos - System.nanoTime());
    }
}
