package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.internal.jdbc.Deadline;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Keeps the renewals of a claim apart from the starts of its transactions. Above READ COMMITTED, a transaction cannot
 * lock the job's row if a renewal has changed it since the snapshot. Fencing never depends on this gate, so every wait
 * gives up after its limit. Thread-safe.
 */
public final class RenewalGate {

    /** A renewal or start in progress. */
    public interface Pass extends AutoCloseable {
        @Override
        void close();
    }

    private int renewals;
    private int starts;

    /** Waits for the transactions that are starting. Later ones wait for this renewal, so that it cannot starve. */
    public synchronized Pass renewal(Duration limit) {
        renewals++;
        await(() -> starts == 0, limit);
        return () -> leave(1, 0);
    }

    /** Makes later renewals wait, unless one is in progress already; see {@link #isRenewing}. */
    public synchronized Pass start(Duration limit) {
        await(() -> renewals == 0, limit);
        starts++;
        return () -> leave(0, 1);
    }

    public synchronized boolean isRenewing() {
        return renewals > 0;
    }

    public synchronized boolean isStarting() {
        return starts > 0;
    }

    private synchronized void leave(int renewal, int start) {
        renewals -= renewal;
        starts -= start;
        notifyAll();
    }

    private synchronized void await(BooleanSupplier condition, Duration limit) {
        Deadline end = Deadline.after(limit);
        try {
            while (!condition.getAsBoolean() && !end.hasPassed()) {
                TimeUnit.NANOSECONDS.timedWait(this, end.remaining().toNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
