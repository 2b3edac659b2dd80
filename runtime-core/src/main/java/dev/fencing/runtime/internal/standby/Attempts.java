package dev.fencing.runtime.internal.standby;

import dev.fencing.runtime.internal.store.LastRun;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Bounds and spaces the attempts at one run. With the default lease, the pauses are 0, 1.5, 3 and 6 minutes: long
 * enough for a restart, a failover or a deployment to end. The row holds all the state, so every instance agrees.
 */
final class Attempts {

    static final int MAX = 5;

    private static final Duration LONGEST_UNIT = Duration.ofMinutes(1);

    private Attempts() {}

    static boolean isDue(LastRun run, Duration lease) {
        return run.isUnfinished()
                && run.attempt() < MAX
                && (run.attempt() == 1 || run.sinceEnd().compareTo(pauseAfter(run.attempt(), lease)) >= 0);
    }

    static Duration pauseAfter(int attempt, Duration lease) {
        return attempt <= 1 ? Duration.ZERO : unit(lease).multipliedBy(3L << (Math.min(attempt, MAX) - 2));
    }

    static Duration unit(Duration lease) {
        return Collections.min(List.of(lease, LONGEST_UNIT));
    }
}
