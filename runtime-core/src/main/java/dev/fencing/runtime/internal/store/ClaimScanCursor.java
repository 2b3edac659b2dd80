package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.internal.jdbc.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Remembers the due time at which this process's next claim starts to scan the queue.
 *
 * <p>The index of pending jobs begins with dead entries, left by jobs that were claimed earlier. PostgreSQL removes
 * them only when it vacuums, and not while an older transaction is open, so each scan from the beginning would read
 * them all. If a claim gets as many jobs as it asked for, the next one therefore starts at their earliest due time. The
 * whole queue is scanned when a claim finds too few jobs, and at least once a second, so that expired jobs, and new
 * jobs that are due before the cursor, do not wait for long.
 */
public final class ClaimScanCursor {

    private static final long FULL_SCAN_NANOS = Duration.ofSeconds(1).toNanos();

    private static final Duration SWEEP_INTERVAL = Duration.ofMillis(250);

    private final AtomicReference<Deadline> nextSweep = new AtomicReference<>(Deadline.after(Duration.ofNanos(-1)));
    private volatile Position position = new Position(Optional.empty(), System.nanoTime());

    /** Returns the due time at which to start, or empty for a full scan. */
    public Optional<Instant> scanStart() {
        Position current = position;
        return System.nanoTime() - current.fullScanNanos < FULL_SCAN_NANOS ? current.scanStart : Optional.empty();
    }

    /**
     * Whether it is time for {@code Takeover.sweep}, which looks for expired jobs whose rows are locked. Returns true
     * to one caller in each {@link #SWEEP_INTERVAL}.
     */
    public boolean isSweepDue() {
        Deadline next = Objects.requireNonNull(nextSweep.get());
        return next.hasPassed() && nextSweep.compareAndSet(next, Deadline.after(SWEEP_INTERVAL));
    }

    /** Moves the cursor to the earliest due time of the claimed jobs, or resets it if there were too few. */
    public void advance(ClaimRequest request, List<ClaimedJob> claimed) {
        boolean isFullScan = request.scanStart().isEmpty();
        Optional<Instant> scanStart = claimed.size() < request.limit()
                ? Optional.empty()
                : claimed.stream()
                        .map(ClaimedJob::dueSince)
                        .flatMap(Optional::stream)
                        .min(Instant::compareTo);
        position = new Position(scanStart, isFullScan ? System.nanoTime() : position.fullScanNanos);
    }

    private record Position(Optional<Instant> scanStart, long fullScanNanos) {}
}
