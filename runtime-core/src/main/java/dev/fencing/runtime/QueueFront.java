package dev.fencing.runtime;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Where the due jobs begin, as this process last saw it.
 *
 * <p>Behind the front of a queue lie the index entries of jobs that were claimed before. PostgreSQL removes them only
 * when it vacuums, and not while any transaction is older than they are; a scan from the very beginning would read all
 * of them each time. So a claim begins where the last full one began, as long as it finds enough there, and at least
 * once a second, and whenever it finds too little, the whole queue is looked at: jobs that came in further ahead, and
 * lapsed claims, wait no longer than that.
 */
final class QueueFront {

    private static final long FULL_LOOK_NANOS = Duration.ofSeconds(1).toNanos();

    private static final Duration SWEEP_INTERVAL = Duration.ofMillis(250);

    private final AtomicReference<Deadline> nextSweep = new AtomicReference<>(Deadline.after(Duration.ofNanos(-1)));
    private volatile Front front = new Front(Optional.empty(), System.nanoTime());

    /** From where to look; empty for everywhere. */
    Optional<Instant> begin() {
        Front seen = front;
        return System.nanoTime() - seen.lookedNanos < FULL_LOOK_NANOS ? seen.begin : Optional.empty();
    }

    /** Whether it is time to look for expired jobs that claims skip. True for one caller per interval. */
    boolean isSweepDue() {
        Deadline next = Objects.requireNonNull(nextSweep.get());
        return next.hasPassed() && nextSweep.compareAndSet(next, Deadline.after(SWEEP_INTERVAL));
    }

    /** Takes note of what a claim found. */
    void found(ClaimRequest request, List<ClaimedJob> claimed) {
        boolean isFullLook = request.front().isEmpty();
        Optional<Instant> begin = claimed.size() < request.limit()
                ? Optional.empty()
                : claimed.stream()
                        .map(ClaimedJob::dueSince)
                        .flatMap(Optional::stream)
                        .min(Instant::compareTo);
        front = new Front(begin, isFullLook ? System.nanoTime() : front.lookedNanos);
    }

    private record Front(Optional<Instant> begin, long lookedNanos) {}
}
