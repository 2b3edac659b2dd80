package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.jdbc.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.support.CronTrigger;

/**
 * Remembers the times that a cron trigger has given its scheduler, so that a firing knows its own, however late it is.
 * It is a {@code CronTrigger} for the sake of schedulers that read the expression. Thread-safe.
 */
final class RecordingTrigger extends CronTrigger {

    /** A scheduler rounds its delay, and so may fire a moment early. */
    private static final Duration SLACK = Duration.ofMillis(100);

    /** A scheduler that hands each firing to another thread asks for the next time before the task has begun. */
    private static final int MAX_OPEN = 2;

    /** A scheduler waits by the monotonic clock, so that decides when a time is due. */
    private record Planned(Instant time, Deadline due) {}

    private final Trigger cron;
    private final Deque<Planned> open = new ArrayDeque<>();

    RecordingTrigger(CronTrigger cron) {
        super(cron.getExpression());
        this.cron = cron;
    }

    @Override
    public synchronized @Nullable Instant nextExecution(TriggerContext context) {
        Instant next = cron.nextExecution(context);
        if (next != null) {
            if (open.size() == MAX_OPEN) {
                open.remove();
            }
            Duration delay = Duration.between(context.getClock().instant(), next);
            open.add(new Planned(next, Deadline.after(delay.minus(SLACK))));
        }
        return next;
    }

    /**
     * Returns the latest time that is due and has not been taken. A scheduler may have dropped the firing before it.
     */
    synchronized Optional<Instant> takeDue() {
        Optional<Instant> latest = Optional.empty();
        while (!open.isEmpty() && open.element().due().hasPassed()) {
            latest = Optional.of(open.remove().time());
        }
        return latest;
    }
}
