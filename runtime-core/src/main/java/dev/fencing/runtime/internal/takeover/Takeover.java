package dev.fencing.runtime.internal.takeover;

import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.jdbc.Resets;
import dev.fencing.runtime.internal.store.ClaimMark;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.ClaimedJob;
import dev.fencing.runtime.internal.store.ExpiredClaims;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import javax.sql.DataSource;

/**
 * Frees the locks of a paused worker by ending the sessions of its expired claim.
 *
 * <p>Normally the job is claimed first, after which those sessions cannot commit anyway. If the old holder has locked
 * the job's row, the job cannot be claimed. The row's expired lease then does not prove a pause, since the lock also
 * blocks that holder's renewals. The holder of a name renews in {@code SideRenewals} instead. The holder of a queued
 * job only sends {@linkplain Sessions#signal signals}, so sessions are ended only after a second without one.
 */
public final class Takeover {

    /**
     * How long a worker must send no signal before its sessions are ended. A running one sends about twenty in this
     * time.
     */
    private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The least number of checks for a signal, so that a pause of this process or a slow network does not make a
     * running worker look paused.
     */
    private static final int MIN_PROBES = 30;

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(10);
    private static final Duration ROLLBACK_WAIT = Duration.ofSeconds(1);
    private static final int IDLE_SECONDS = 1;
    private static final Duration RESCUE_IDLE_LIMIT = Duration.ofSeconds(5);
    private static final int BATCH = 100;

    private final DataSource dataSource;
    private final JobSchema jobs;
    private final Dialect dialect;
    private final ExpiredClaims expired;
    private final StaleSessions sessions;

    public Takeover(
            DataSource dataSource, JobSchema jobs, Dialect dialect, FencingListener listener, boolean endsSessions) {
        this.dataSource = dataSource;
        this.jobs = jobs;
        this.dialect = dialect;
        this.expired = new ExpiredClaims(dialect, jobs);
        this.sessions = new StaleSessions(jobs, dialect, listener, endsSessions);
    }

    public StaleSessions sessions() {
        return sessions;
    }

    public ExpiredClaims expired() {
        return expired;
    }

    /**
     * Ends the sessions of the expired claim that a new claim has replaced, if any. Call it on the new claim's
     * connection, before the commit if there is one, so that a pause of this worker cannot leave the job claimed with
     * those sessions still open.
     *
     * @return false if the old claim can still commit. The new claim must then be left to expire unused.
     */
    public boolean endReplacedClaim(Connection connection, ClaimRequest request, ClaimedJob claimed)
            throws SQLException {
        if (claimed.replacedEpoch().isEmpty()) {
            return true;
        }
        ClaimMark stale =
                new ClaimMark(jobs, claimed.job(), claimed.replacedEpoch().getAsLong());
        // The record would replace the start of the run, from which a minimum interval counts, or the interval's end.
        if (request.isNamedLease()
                && !request.hasInterval()
                && request.earlyAt().isEmpty()
                && !Sessions.of(dialect).recordsOutcomes()) {
            expired.recordTakeover(connection, stale);
        }
        return sessions.endReplaced(connection, stale);
    }

    /**
     * Called when a claim by id has failed. If the job is due or its lease has expired, tries to remove a paused
     * worker's lock from its row, and returns true, so that the caller claims again.
     */
    public boolean makeClaimable(JobId job) throws SQLException {
        Optional<ClaimMark> free = OwnWork.inOwnStatement(dataSource, connection -> expired.claimable(connection, job));
        if (free.isPresent()) {
            unlock(this::borrow, List.of(free.get()));
        }
        return free.isPresent();
    }

    /**
     * Finds expired jobs that claims skip because their rows are locked, and ends the sessions of their paused workers.
     * Returns whether there were such jobs.
     */
    public boolean sweep() throws SQLException {
        // Claims take the oldest expired jobs that are not locked, so the locked ones remain at the start of this list.
        List<ClaimMark> locked = OwnWork.inOwnStatement(dataSource, connection -> {
            List<ClaimMark> found = new ArrayList<>();
            for (ClaimMark claim : expired.oldest(connection, BATCH)) {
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

    /**
     * Makes the expired jobs pending and ends the sessions of their old claims. The next claim of such a job would not
     * end them, because it sees only a pending job.
     */
    public long rescue() throws SQLException {
        long count = rescueUnlocked();
        return sweep() ? count + rescueUnlocked() : count;
    }

    /**
     * Ends the sessions of expired claims without claiming their jobs, so that other work no longer waits for their
     * locks. A claim whose row is locked is first watched for signals, since its worker may be running.
     *
     * @param mayEndAtOnce whether a claim whose row is not locked has had the time to renew its lease
     */
    public void endExpired(Connections connections, List<ClaimMark> claims, Predicate<ClaimMark> mayEndAtOnce)
            throws SQLException {
        List<ClaimMark> locked = connections.use(connection -> {
            List<ClaimMark> found = new ArrayList<>();
            for (ClaimMark claim : sessions.unreported(connection, claims)) {
                if (expired.isBlocked(connection, claim)) {
                    found.add(claim);
                } else if (mayEndAtOnce.test(claim)
                        && !expired.isRenewedAside(connection, claim)
                        && !Sessions.of(dialect)
                                .markedSessions(connection, claim)
                                .isEmpty()) {
                    endSessions(connection, claim);
                }
            }
            return found;
        });
        if (!locked.isEmpty()) {
            unlock(connections, locked);
        }
    }

    private long rescueUnlocked() throws SQLException {
        long total = 0;
        long count;
        do {
            count = OwnWork.inShortTransaction(dataSource, dialect, RESCUE_IDLE_LIMIT, connection -> {
                List<ClaimMark> rescued = new ArrayList<>();
                for (ClaimMark claim : expired.lockOldest(connection, BATCH)) {
                    if (!expired.isRenewedAside(connection, claim)
                            && sessions.endReplaced(connection, claim)
                            && expired.rescue(connection, claim)) {
                        rescued.add(claim);
                    }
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
        for (ClaimMark claim : stillBlocked(connections, unreported, SIGNAL_TIMEOUT)) {
            if (connections.use(connection -> endSessions(connection, claim))) {
                ended.add(claim);
            }
        }
        stillBlocked(connections, ended, ROLLBACK_WAIT);
    }

    /**
     * Ends the sessions of an expired claim. Meanwhile this session has an idle timeout, so that if this process is
     * paused too, its locks do not block other workers that try the same takeover.
     */
    private boolean endSessions(Connection connection, ClaimMark claim) throws SQLException {
        Jdbc.Cleanup limit = dialect.limitIdleTime(connection, IDLE_SECONDS);
        Jdbc.Cleanup restore = () -> Resets.orDiscard(connection, limit);
        try (restore) {
            return sessions.endOrRemember(connection, claim);
        }
    }

    /**
     * Watches the claims for this time, and returns those whose job rows stayed locked without a renewal or a signal.
     */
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
            blocked = connections.use(connection -> withoutSignal(connection, suspects));
        }
        return blocked;
    }

    private List<ClaimMark> withoutSignal(Connection connection, List<ClaimMark> claims) throws SQLException {
        List<ClaimMark> withoutSignal = new ArrayList<>();
        for (ClaimMark claim : claims) {
            if (expired.isBlocked(connection, claim) && !Sessions.of(dialect).isSignalled(connection, claim)) {
                withoutSignal.add(claim);
            }
        }
        return withoutSignal;
    }

    private <T> T borrow(Jdbc.Work<T> work) throws SQLException {
        return OwnWork.inOwnStatement(dataSource, work);
    }

    /** Lends a connection in auto-commit mode. */
    public interface Connections {
        <T> T use(Jdbc.Work<T> work) throws SQLException;
    }
}
