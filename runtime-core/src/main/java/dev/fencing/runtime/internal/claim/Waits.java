package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Route;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.NameRows;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Waits for the holder of a name, on the caller's thread or on one that stands by. Thread-safe. */
public final class Waits {

    /** Runs the job after its holder has not finished it. */
    public interface Run {
        void with(Lease claim) throws Exception;
    }

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.NamedLeases");
    private static final Duration FIRST_PAUSE = Duration.ofMillis(10);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(300);

    /** Each has a thread. Standing by is meant for scheduled jobs, of which an application has few. */
    private static final int MAX_STANDBYS = 100;

    private record Standby(Route route, JobId name) {}

    private final NameClaimer names;
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** Until when each name is waited for. A further call only moves that time. */
    private final Map<Standby, Deadline> standbys = new ConcurrentHashMap<>();

    public Waits(NameClaimer names) {
        this.names = names;
    }

    public void stop() {
        stopped.countDown();
    }

    /** Waits until the name can be acquired. Returns nothing at the limit, or if a success has started its interval. */
    public Optional<Lease> await(ClaimRequest request, Duration lease, Duration limit) throws SQLException {
        Deadline end = Deadline.after(limit);
        for (int round = 0; !end.hasPassed() && pause(round); round++) {
            NameClaimer.Attempt attempt = names.acquireAgain(request, lease);
            if (attempt.claim().isPresent()
                    || (attempt.state() == NameRows.State.IN_INTERVAL && request.hasInterval())) {
                return attempt.claim();
            }
        }
        return Optional.empty();
    }

    /** Waits on a new thread, and runs the job there unless its holder succeeds or postpones it. */
    public void standBy(ClaimRequest request, Duration lease, Duration limit, Run run) throws SQLException {
        Standby standby = new Standby(names.route(), request.job().orElseThrow());
        if (standbys.size() >= MAX_STANDBYS && !standbys.containsKey(standby)) {
            warn(standby, "this instance already stands by for " + MAX_STANDBYS + " names");
        } else if (standbys.put(standby, Deadline.after(limit)) == null) {
            Thread thread = new Thread(() -> takeOverIfNeeded(standby, request, lease, run), "fencing-standby");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void takeOverIfNeeded(Standby standby, ClaimRequest request, Duration lease, Run run) {
        Optional<Lease> claim;
        try {
            claim = awaitOutcome(standby, request, lease);
        } finally {
            standbys.remove(standby);
        }
        if (claim.isPresent()) {
            LOGGER.log(Level.INFO, "Running " + claim.get().token() + ", because its last run did not succeed.");
            try {
                run.with(claim.get());
            } catch (Exception e) {
                LOGGER.log(Level.ERROR, "The standby run of " + claim.get().token() + " failed.", e);
            }
        }
    }

    private Optional<Lease> awaitOutcome(Standby standby, ClaimRequest request, Duration lease) {
        boolean isRouteChecked = false;
        for (int round = 0; pause(round); round++) {
            if (Objects.requireNonNull(standbys.get(standby)).hasPassed()) {
                warn(standby, "its run has not ended within the maximum wait");
                break;
            }
            try {
                if (!isRouteChecked && !names.route().equals(standby.route())) {
                    warn(standby, "other threads do not reach the caller's database, " + standby.route());
                    break;
                }
                isRouteChecked = true;
                NameClaimer.Attempt attempt = names.acquireAgain(request, lease);
                if (attempt.claim().isPresent() || attempt.state() != NameRows.State.HELD) {
                    return attempt.claim();
                }
            } catch (SQLException e) {
                // The holder may have been hit by the same outage, and then needs a successor.
                LOGGER.log(Level.DEBUG, "Reading the lease of a job failed. Still standing by.", e);
            } catch (RuntimeException e) {
                warn(standby, "its lease cannot be read on another thread (" + e + ")");
                break;
            }
        }
        return Optional.empty();
    }

    /** Returns false if waiting has been stopped, or the thread is interrupted. */
    private boolean pause(int round) {
        long millis = Math.min(FIRST_PAUSE.toMillis() << Math.min(round, 10), LONGEST_PAUSE.toMillis());
        try {
            return !stopped.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static void warn(Standby standby, String reason) {
        LOGGER.log(
                Level.WARNING,
                "Not standing by for the job " + standby.name().printable() + ", because " + reason + ".");
    }
}
