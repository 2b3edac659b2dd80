package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.events.LogLimit;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.LeaseRow;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Waits for the holder of a name, on the caller's thread. Thread-safe. */
public final class Waits {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.NamedLeases");
    private static final Duration FIRST_PAUSE = Duration.ofMillis(10);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(300);

    private final NameClaimer names;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final LogLimit pausedCalls = new LogLimit();

    public Waits(NameClaimer names) {
        this.names = names;
    }

    public void stop() {
        stopped.countDown();
    }

    /** Waits until the name can be acquired. Returns nothing at the limit, or if a success has done the call's work. */
    public Optional<Lease> await(ClaimRequest request, Duration lease, Duration limit) throws SQLException {
        Deadline end = Deadline.after(limit);
        boolean hasMetPause = false;
        for (int round = 0; !end.hasPassed() && pause(round); round++) {
            NameClaimer.Attempt attempt = names.acquireAgain(request, lease);
            if (attempt.claim().isPresent()
                    || attempt.row().filter(row -> isDone(request, row)).isPresent()) {
                return attempt.claim();
            }
            Optional<LeaseRow.Pause> pause =
                    attempt.row().filter(LeaseRow::isPaused).flatMap(LeaseRow::pause);
            if (pause.isPresent() && !hasMetPause) {
                hasMetPause = true;
                warn(request.job().orElseThrow(), pause.get());
            }
        }
        return Optional.empty();
    }

    /** Returns false if waiting has been stopped, or the thread is interrupted. */
    public boolean pause(int round) {
        long millis = Math.min(FIRST_PAUSE.toMillis() << Math.min(round, 10), LONGEST_PAUSE.toMillis());
        try {
            return !stopped.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean isDone(ClaimRequest request, LeaseRow row) {
        return (row.isDone() && request.hasInterval()) || names.isDone(request.tick(), row);
    }

    /** The call goes on waiting. If it failed at once, a broker would use up a message's redeliveries in a moment. */
    private void warn(JobId name, LeaseRow.Pause pause) {
        pausedCalls
                .admit(name.toString())
                .ifPresent(others -> LOGGER.log(
                        Level.WARNING,
                        "A call of the job " + name.printable()
                                + " is waiting, because an operator has paused the job with the reason: "
                                + pause.reason()
                                + ". It occupies its thread for up to its maxWait, and can run if the pause ends by then."
                                + others));
    }
}
