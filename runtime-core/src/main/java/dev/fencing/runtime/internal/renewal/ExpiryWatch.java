package dev.fencing.runtime.internal.renewal;

import dev.fencing.runtime.internal.claim.Tickets;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.store.ClaimMark;
import dev.fencing.runtime.internal.store.ExpiredClaims;
import dev.fencing.runtime.internal.takeover.Sessions;
import dev.fencing.runtime.internal.takeover.Takeover;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Looks for expired claims in one database and ends their sessions, so that a paused worker does not keep its locks
 * until somebody wants its job. It also hands the claims of names to {@link Revocations}. One query serves all running
 * jobs and all names.
 *
 * <p>A lease table is always watched. A queue is polled by its workers, so it is watched only for the case that all of
 * them wait for a paused worker's locks.
 */
final class ExpiryWatch {

    static final Duration INTERVAL = Duration.ofMillis(400);

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.LeaseKeeper");

    /** Without its index, the query reads every finished name. It then runs at most a twentieth of the time. */
    private static final int REST_FACTOR = 20;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int QUERY_SECONDS = 30;

    /** How long a claim without sessions, such as that of a dead worker, is left alone unless it is renewed. */
    private static final Duration ABANDONED_FOR = Duration.ofMinutes(1);

    /** How many claims one round examines. The latest come first, so old ones only take further rounds. */
    static final int BATCH = 100;

    private final Takeover takeover;
    private final Sessions sessions;
    private final RenewalConnections connections;
    private final AtomicBoolean isLooking = new AtomicBoolean();

    // The following fields belong to the thread that has set isLooking.
    private final Map<ExpiredClaims.Held, Deadline> abandoned = new HashMap<>();
    private final Revocations revocations;
    private Set<ClaimMark> lastSuspects = Set.of();
    private Duration lastQueryTime = Duration.ZERO;
    private Deadline nextLook = Deadline.after(Duration.ZERO);

    private final AtomicBoolean isReserving = new AtomicBoolean();
    private volatile boolean isStopped;

    ExpiryWatch(Takeover takeover, Sessions sessions, Tickets tickets, RenewalConnections connections) {
        this.takeover = takeover;
        this.sessions = sessions;
        this.connections = connections;
        this.revocations = new Revocations(takeover.expired(), tickets);
    }

    /**
     * Looks once, unless the last look is still going on.
     *
     * @param running the claims that this process is running in the watch's database
     */
    void look(Supplier<List<Renewal>> running, boolean isLeaseTable) {
        if (!isLooking.compareAndSet(false, true)) {
            return;
        }
        try {
            if (nextLook.hasPassed() && (isLeaseTable || running.get().stream().anyMatch(Renewal::mayBeWaiting))) {
                endExpired(running, isLeaseTable);
            }
        } catch (SQLException | RuntimeException e) {
            nextLook = Deadline.after(TIMEOUT);
            LOGGER.log(Level.DEBUG, "Looking for expired claims failed.", e);
        } finally {
            isLooking.set(false);
        }
    }

    void stop() {
        isStopped = true;
        reserve(false);
    }

    private void endExpired(Supplier<List<Renewal>> running, boolean isLeaseTable) throws SQLException {
        List<ExpiredClaims.Held> held = use(connection -> query(connection, !isLeaseTable));
        // A claim that runs here is not paused, even if this whole process has just been.
        List<Renewal> own = running.get();
        Set<ClaimMark> ownClaims =
                own.stream().filter(Renewal::isNeeded).map(Renewal::mark).collect(Collectors.toSet());
        abandoned.values().removeIf(Deadline::hasPassed);
        List<ExpiredClaims.Held> others = held.stream()
                .filter(row -> !ownClaims.contains(row.claim()) && !abandoned.containsKey(row))
                .toList();
        List<ExpiredClaims.Held> expired = others.stream()
                .filter(ExpiredClaims.Held::isExpired)
                .limit(BATCH)
                .toList();

        // Requests that wait for a paused worker's locks fill the pool, so the connection must be reserved beforehand.
        reserve(isLeaseTable && !others.isEmpty());

        Set<ClaimMark> seenBefore = lastSuspects;
        List<ClaimMark> suspects = expired.isEmpty()
                ? List.of()
                : use(connection ->
                        isLeaseTable || isAnyWaiting(connection, own) ? withSessions(connection, expired) : List.of());
        lastSuspects = Set.copyOf(suspects);
        if (!suspects.isEmpty()) {
            // After a stall of the server, healthy workers need a moment to renew. They get until the next round.
            takeover.endExpired(this::use, suspects, seenBefore::contains);
        }
        if (isLeaseTable) {
            revocations.examine(this::use, held);
        }
    }

    private List<ExpiredClaims.Held> query(Connection connection, boolean isOnlyExpired) throws SQLException {
        long start = System.nanoTime();
        List<ExpiredClaims.Held> held = takeover.expired().held(connection, isOnlyExpired);
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        // The shorter of two measurements, so that one pause does not delay the watch.
        nextLook = Deadline.after(Collections.min(List.of(time, lastQueryTime)).multipliedBy(REST_FACTOR));
        lastQueryTime = time;
        return held;
    }

    private boolean isAnyWaiting(Connection connection, List<Renewal> own) throws SQLException {
        for (Renewal renewal : own) {
            if (renewal.mayBeWaiting() && sessions.isWaiting(connection, renewal.mark())) {
                return true;
            }
        }
        return false;
    }

    private List<ClaimMark> withSessions(Connection connection, List<ExpiredClaims.Held> expired) throws SQLException {
        List<ClaimMark> found = new ArrayList<>();
        for (ExpiredClaims.Held row : expired) {
            if (!sessions.markedSessions(connection, row.claim()).isEmpty()) {
                found.add(row.claim());
            } else if (!takeover.expired().isRenewedAside(connection, row.claim())) {
                abandoned.put(row, Deadline.after(ABANDONED_FOR));
            }
        }
        return found;
    }

    private void reserve(boolean isWanted) {
        if (isWanted && !(connections instanceof TenantConnection) && !isReserving.getAndSet(true)) {
            connections.prepare();
        }
        if ((!isWanted || isStopped) && isReserving.getAndSet(false)) {
            connections.finished();
            if (isStopped) {
                connections.releaseIfIdle();
            }
        }
    }

    private <T> T use(Jdbc.Work<T> work) throws SQLException {
        return connections.use(TIMEOUT, QUERY_SECONDS, work);
    }
}
