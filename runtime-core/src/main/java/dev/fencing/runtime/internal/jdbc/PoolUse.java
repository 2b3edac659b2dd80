package dev.fencing.runtime.internal.jdbc;

import java.time.Duration;

/** Knows whether the application has recently borrowed a connection through a wrapper. Thread-safe. */
public final class PoolUse {

    /** The threads of a keeper have names that begin with this. What they borrow does not count. */
    public static final String KEEPER_THREAD = "fencing-renewal";

    private static final Duration RECENT = Duration.ofSeconds(2);

    private static volatile Deadline recentUntil = Deadline.after(Duration.ZERO);

    private PoolUse() {}

    /** Writes the shared field at most once a second. */
    public static void note() {
        if (recentUntil.remaining().compareTo(RECENT.dividedBy(2)) < 0
                && !Thread.currentThread().getName().startsWith(KEEPER_THREAD)) {
            recentUntil = Deadline.after(RECENT);
        }
    }

    public static boolean isRecent() {
        return !recentUntil.hasPassed();
    }
}
