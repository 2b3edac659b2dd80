package dev.fencing.runtime;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Remembers the due time at which this process's next claim starts to scan the queue.
 *
 * <p>The index begins with the dead entries of jobs that were claimed earlier. PostgreSQL removes them only when it
 * vacuums, and not while an older transaction is open, so each scan from the beginning would read them all. A claim
 * therefore starts where the last full batch started. The whole queue is scanned when a claim finds too few jobs, and
 * at least once a second, which bounds the wait of expired claims and of jobs that were inserted before the cursor.
 */
final class ClaimScanCursor {

    private static final long FULL_SCAN_NANOS = Duration.ofSeconds(1).toNanos();

    private static final Duration SWEEP_INTERVAL = Duration.ofMillis(250);

    private final AtomicReference<Deadline> nextSweep = new AtomicReference<>(Deadline.after(Duration.ofNanos(-1)));
    private volatile Position position = new Position(Optional.empty(), System.nanoTime());

    /** Returns the due time at which to start, or empty for a full scan. */
    Optional<Instant> begin() {
        Position seen = position;
        return System.nanoTime() - seen.fullScanNanos < FULL_SCAN_NANOS ? seen.begin : Optional.empty();
    }

    /** Whether it is time to look for expired jobs that claims skip. True for one caller per interval. */
    boolean isSweepDue() {
        Deadline next = Objects.requireNonNull(nextSweep.get());
        return next.hasPassed() && nextSweep.compareAndSet(next, Deadline.after(SWEEP_INTERVAL));
    }

    /** Moves the cursor after a claim. */
    void found(ClaimRequest request, List<ClaimedJob> claimed) {
        boolean isFullScan = request.scanStart().isEmpty();
        Optional<Instant> begin = claimed.size() < request.limit()
                ? Optional.empty()
                : claimed.stream()
                        .map(ClaimedJob::dueSince)
                        .flatMap(Optional::stream)
                        .min(Instant::compareTo);
        position = new Position(begin, isFullScan ? System.nanoTime() : position.fullScanNanos);
    }

    private record Position(Optional<Instant> begin, long fullScanNanos) {}
}
