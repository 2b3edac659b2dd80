package dev.fencing.runtime.internal.renewal;

import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.internal.jdbc.Deadline;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the renewals of one execution, and cancels it when they get no answer. The timer is shared by all
 * executions, so everything that can block (the database, listeners, cleanup) runs on a worker thread.
 */
public final class LeaseWatch {

    private final Renewal renewal;
    private final Signals signals;
    private final FencingListener listener;
    private final ScheduledExecutorService timer;
    private final ExecutorService workers;
    private final BooleanSupplier isKeeperClosed;
    private long lastTick = System.nanoTime();
    private boolean wasLapsed;
    private @Nullable ScheduledFuture<?> next;
    private @Nullable ScheduledFuture<?> overdue;
    private boolean hasEnded;

    public LeaseWatch(
            Renewal renewal,
            Signals signals,
            FencingListener listener,
            ScheduledExecutorService timer,
            ExecutorService workers,
            BooleanSupplier isKeeperClosed) {
        this.renewal = renewal;
        this.signals = signals;
        this.listener = listener;
        this.timer = timer;
        this.workers = workers;
        this.isKeeperClosed = isKeeperClosed;
    }

    /** Schedules the first renewal for a third of the lease after the claim, however late the execution starts. */
    public synchronized void begin() {
        tickAfter(renewal.deadline().remaining().toNanos()
                - 2 * renewal.interval().toNanos());
    }

    /** Cancels the execution after this time, which stops its renewals. */
    public synchronized void limit(Duration maxRunTime) {
        overdue = timer.schedule(
                () -> workers.execute(() -> renewal.cancelAsOverdue(maxRunTime)),
                TimeUnit.NANOSECONDS.convert(maxRunTime),
                TimeUnit.NANOSECONDS);
    }

    public synchronized void end() {
        hasEnded = true;
        if (overdue != null) {
            overdue.cancel(false);
        }
        if (next != null) {
            next.cancel(false);
        }
    }

    private synchronized void tick() {
        if (hasEnded) {
            return;
        }
        long now = System.nanoTime();
        Duration gap = Duration.ofNanos(now - lastTick);
        lastTick = now;
        boolean wasPaused = gap.compareTo(renewal.lease()) > 0;
        if (wasPaused) {
            workers.execute(() -> listener.paused(gap));
        }
        long remaining = renewal.trustedUntil().remaining().toNanos();
        boolean isLapsed = remaining < 0;
        long interval = renewal.interval().toNanos();
        long delay = isLapsed ? interval : Math.min(interval, remaining);
        // An expired lease can be renewed unless another worker has taken the job, so it gets one more interval before
        // the execution is cancelled. Revocations relies on that limit.
        if (isLapsed && ((wasLapsed && !wasPaused) || isKeeperClosed.getAsBoolean())) {
            workers.execute(renewal::cancelIfLapsed);
        } else if (renewal.isNeeded()) {
            workers.execute(() -> renewUntil(new Deadline(now + delay)));
        }
        wasLapsed = isLapsed;
        tickAfter(delay);
    }

    private void renewUntil(Deadline nextTick) {
        while (!isKeeperClosed.getAsBoolean()) {
            Renewal.Result result = renewal.renew();
            if (result == Renewal.Result.SETTLED) {
                return;
            }
            long pause = renewal.interval().toNanos() / 4;
            boolean isUrgent = result == Renewal.Result.ROW_LOCKED
                    && renewal.deadline().remaining().toNanos() < pause;
            if (isUrgent) {
                signals.add(renewal);
                return;
            }
            LockSupport.parkNanos(pause);
            if (nextTick.hasPassed()) {
                return;
            }
        }
    }

    private void tickAfter(long nanos) {
        next = timer.schedule(this::tick, nanos, TimeUnit.NANOSECONDS);
    }
}
