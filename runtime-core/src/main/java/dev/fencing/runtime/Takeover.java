package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Frees the locks of a paused worker by ending the sessions of its expired claim.
 *
 * <p>Normally the job is claimed first, after which those sessions cannot commit anyway. If the holder has locked the
 * job's row, that is impossible, and the expired lease proves nothing, since the lock also blocks its renewals. A
 * running holder then gives {@linkplain Sessions#signal signals} instead, and only a silent one is ended.
 */
final class Takeover {

    /** A running holder gives about twenty signals in this time. */
    private static final Duration SILENCE = Duration.ofSeconds(1);

    /** So that a pause of this process, or a slow network, is not taken for the holder's silence. */
    private static final int MIN_PROBES = 30;

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(10);
    private static final Duration ROLLBACK_WAIT = Duration.ofSeconds(1);
    private static final Duration QUIET_TIME = Duration.ofMillis(250);
    private static final int IDLE_SECONDS = 1;
    private static final Duration RESCUE_IDLE_LIMIT = Duration.ofSeconds(5);
    private static final int BATCH = 100;

    private final DataSource dataSource;
    private final JobTable jobs;
    private final Dialect dialect;
    private final ExpiredClaims expired;
    private final StaleSessions sessions;
    private final AtomicBoolean isRelieving = new AtomicBoolean();
    private volatile @Nullable Quiet quiet;

    Takeover(DataSource dataSource, JobTable jobs, Dialect dialect, FencingListener listener, boolean endsSessions) {
        this.dataSource = dataSource;
        this.jobs = jobs;
        this.dialect = dialect;
        this.expired = new ExpiredClaims(dialect, jobs);
        this.sessions = new StaleSessions(jobs, dialect, listener, endsSessions);
    }

    StaleSessions sessions() {
        return sessions;
    }

    ExpiredClaims expired() {
        return expired;
    }

    /** Call on the claim's connection, before its commit if it has one, so that a pause cannot leave stale sessions. */
    void replaced(Connection connection, ClaimRequest request, ClaimedJob claimed) throws SQLException {
        if (claimed.replacedEpoch().isEmpty()) {
            return;
        }
        ClaimMark stale =
                new ClaimMark(jobs, claimed.job(), claimed.replacedEpoch().getAsLong());
        if (request.isNamedLease() && !dialect.sessions().recordsOutcomes()) {
            expired.recordTakeover(connection, stale);
        }
        sessions.end(connection, stale);
    }

    /** After a claim by id found nothing: whether the job is free, once a paused holder's lock has been removed. */
    boolean makeClaimable(JobId job) throws SQLException {
        Optional<ClaimMark> free = Jdbc.inOwnStatement(dataSource, connection -> expired.claimable(connection, job));
        if (free.isPresent()) {
            unlock(this::borrow, List.of(free.get()));
        }
        return free.isPresent();
    }

    /** Unlocks the expired jobs that claims skip. Returns whether there were any. */
    boolean sweep(JobFilter filter) throws SQLException {
        // Claims take the oldest that they can lock, so the locked ones gather at the front.
        List<ClaimMark> locked = Jdbc.inOwnStatement(dataSource, connection -> {
            List<ClaimMark> found = new ArrayList<>();
            for (ClaimMark claim : expired.oldest(connection, filter, BATCH)) {
                if (!expired.isBlocked(connection, claim)) {
                    break;
                }
                found.add(claim);
            }
            return found;
        });
        if (!locked.isEmpty()) {
            unlock(this::borrow, locked);
        }
        return !locked.isEmpty();
    }

    /** Makes the expired jobs pending. The claims that follow are no takeovers, so the sessions are ended here. */
    long rescue() throws SQLException {
        long count = rescueUnlocked();
        return sweep(JobFilter.NONE) ? count + rescueUnlocked() : count;
    }

    /**
     * For a running job that may be waiting for a paused holder of another job. If all workers wait like this, none is
     * left to claim that job, so its sessions are ended here. The job itself is left as it is.
     */
    void relieve(RenewalConnections source, Connections connections, ClaimMark waiting) throws SQLException {
        Quiet last = quiet;
        if (last != null && last.source().equals(source) && !last.until().hasPassed()) {
            return;
        }
        List<ClaimMark> locked = connections.use(connection -> {
            List<ClaimMark> claims = expired.oldest(connection, JobFilter.NONE, BATCH);
            if (claims.isEmpty()) {
                quiet = new Quiet(source, Deadline.after(QUIET_TIME));
            }
            return claims.isEmpty() || !dialect.sessions().isWaiting(connection, waiting)
                    ? List.of()
                    : endUnlocked(connection, sessions.unreported(connection, claims), waiting);
        });
        if (!locked.isEmpty() && isRelieving.compareAndSet(false, true)) {
            try {
                unlock(connections, locked);
            } finally {
                isRelieving.set(false);
            }
        }
    }

    /** Ends the fenced transactions of other jobs, and returns the claims that must be watched for signals first. */
    private List<ClaimMark> endUnlocked(Connection connection, List<ClaimMark> claims, ClaimMark waiting)
            throws SQLException {
        List<ClaimMark> locked = new ArrayList<>();
        for (ClaimMark claim : claims) {
            if (claim.job().toString().equals(waiting.job().toString())
                    || dialect.sessions().markedSessions(connection, claim).isEmpty()) {
                continue;
            }
            if (expired.isBlocked(connection, claim)) {
                locked.add(claim);
            } else {
                endSilent(connection, claim);
            }
        }
        return locked;
    }

    private long rescueUnlocked() throws SQLException {
        long total = 0;
        long count;
        do {
            count = Jdbc.inShortTransaction(dataSource, dialect, RESCUE_IDLE_LIMIT, connection -> {
                List<ClaimMark> rescued = expired.rescue(connection, BATCH);
                for (ClaimMark claim : rescued) {
                    sessions.end(connection, claim);
                }
                return rescued.size();
            });
            total += count;
        } while (count == BATCH);
        return total;
    }

    private void unlock(Connections connections, List<ClaimMark> claims) throws SQLException {
        List<ClaimMark> unreported = connections.use(connection -> sessions.unreported(connection, claims));
        List<ClaimMark> ended = new ArrayList<>();
        for (ClaimMark claim : stillBlocked(connections, unreported, SILENCE)) {
            if (connections.use(connection -> endSilent(connection, claim))) {
                ended.add(claim);
            }
        }
        stillBlocked(connections, ended, ROLLBACK_WAIT);
    }

    /** The limit keeps a pause of this process from stopping other successors. */
    private boolean endSilent(Connection connection, ClaimMark claim) throws SQLException {
        Jdbc.Cleanup limit = dialect.sessions().limitIdleTime(connection, IDLE_SECONDS);
        Jdbc.Cleanup restore = () -> Discard.unless(connection, limit);
        try (restore) {
            return sessions.endOrRemember(connection, claim);
        }
    }

    /** Returns the claims whose rows stay locked for the whole time, without a renewal or a signal. */
    private List<ClaimMark> stillBlocked(Connections connections, List<ClaimMark> claims, Duration time)
            throws SQLException {
        Deadline end = Deadline.after(time);
        List<ClaimMark> blocked = new ArrayList<>(claims);
        for (int probe = 0; !blocked.isEmpty() && (probe < MIN_PROBES || !end.hasPassed()); probe++) {
            if (probe > 0) {
                LockSupport.parkNanos(PROBE_INTERVAL.toNanos());
                if (Thread.currentThread().isInterrupted()) {
                    return List.of();
                }
            }
            List<ClaimMark> suspects = blocked;
            blocked = connections.use(connection -> silent(connection, suspects));
        }
        return blocked;
    }

    private List<ClaimMark> silent(Connection connection, List<ClaimMark> claims) throws SQLException {
        List<ClaimMark> silent = new ArrayList<>();
        for (ClaimMark claim : claims) {
            if (expired.isBlocked(connection, claim) && !dialect.sessions().isSignalled(connection, claim)) {
                silent.add(claim);
            }
        }
        return silent;
    }

    private <T> T borrow(Jdbc.Work<T> work) throws SQLException {
        return Jdbc.inOwnStatement(dataSource, work);
    }

    /** Lends a connection in auto-commit mode. */
    interface Connections {
        <T> T use(Jdbc.Work<T> work) throws SQLException;
    }

    /** The database behind these connections had no expired claim, so other waiting jobs need not ask yet. */
    private record Quiet(RenewalConnections source, Deadline until) {}
}
