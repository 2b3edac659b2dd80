package dev.fencing.runtime.internal.renewal;

import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.takeover.Sessions;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Shows other workers that this one is running, for the claims whose leases expire because their own transactions have
 * locked their rows. One thread and one statement serve all claims of a database, so one connection is enough however
 * many there are.
 *
 * <p>Between two signals it tries to renew some of them, because another worker can claim a queued job as soon as its
 * row is unlocked.
 */
final class Signals {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.LeaseKeeper");

    /** The pause between two signals. A takeover waits for about twenty of them. */
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final Sessions sessions;
    private final ExecutorService workers;
    private final BooleanSupplier isKeeperClosed;

    // The next two fields are guarded by this object's monitor. The claim that was tried longest ago comes first.
    private final Set<Renewal> blocked = new LinkedHashSet<>();
    private boolean isSending;

    Signals(Sessions sessions, ExecutorService workers, BooleanSupplier isKeeperClosed) {
        this.sessions = sessions;
        this.workers = workers;
        this.isKeeperClosed = isKeeperClosed;
    }

    /** Signals for this claim until it has been renewed or has ended. */
    synchronized void add(Renewal renewal) {
        blocked.add(renewal);
        if (!isSending && !isKeeperClosed.getAsBoolean()) {
            workers.execute(this::send);
            isSending = true;
        }
    }

    private void send() {
        for (List<Renewal> round = nextRound(); !round.isEmpty(); round = nextRound()) {
            signal(round);
            Deadline nextSignal = Deadline.after(PAUSE);
            for (int i = 0; i < round.size() && !nextSignal.hasPassed(); i++) {
                retried(round.get(i), round.get(i).renew());
            }
            LockSupport.parkNanos(nextSignal.remaining().toNanos());
        }
    }

    private void signal(List<Renewal> round) {
        try {
            round.get(0).use(connection -> {
                sessions.signal(connection, round.stream().map(Renewal::mark).toList());
                return true;
            });
        } catch (SQLException | RuntimeException e) {
            LOGGER.log(Level.DEBUG, "A signal failed.", e);
        }
    }

    private synchronized List<Renewal> nextRound() {
        blocked.removeIf(renewal -> !renewal.isNeeded() || isKeeperClosed.getAsBoolean());
        isSending = !blocked.isEmpty();
        return List.copyOf(blocked);
    }

    private synchronized void retried(Renewal renewal, Renewal.Result result) {
        blocked.remove(renewal);
        if (result != Renewal.Result.SETTLED) {
            blocked.add(renewal);
        }
    }
}
