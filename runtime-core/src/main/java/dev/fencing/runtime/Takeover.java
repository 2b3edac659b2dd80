package dev.fencing.runtime;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/**
 * Frees the locks of a paused worker by ending the sessions of its expired claim.
 *
 * <p>Normally the job is claimed first, after which those sessions cannot commit anyway. If the holder has locked the
 * job's row, that is impossible, and the expired lease proves nothing, since the lock also blocks its renewals. A
 * running holder then gives {@linkplain Sessions#signal signals} instead, and only a silent one is ended.
 */
final class Takeover {

    private static final Logger LOGGER = System.getLogger(Takeover.class.getName());

    /** A running holder gives about twenty signals in this time. */
    private static final Duration SILENCE = Duration.ofSeconds(1);

    /** So that a pause of this process, or a slow network, is not taken for the holder's silence. */
    private static final int MIN_PROBES = 30;

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(10);
    private static final Duration ROLLBACK_WAIT = Duration.ofSeconds(1);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(30);
    private static final Duration IDLE_LIMIT = Duration.ofSeconds(1);
    private static final Duration RESCUE_IDLE_LIMIT = Duration.ofSeconds(5);
    private static final int BATCH = 100;

    private final DataSource dataSource;
    private final JobTable jobs;
    private final Dialect dialect;
    private final ExpiredClaims expired;
    private final FencingListener listener;
    private final boolean endsSessions;

    /** Locked rows about which nothing could be done. Claims do not wait for them again until the next report. */
    private final Map<ClaimMark, Reported> reported = new ConcurrentHashMap<>();

    Takeover(DataSource dataSource, JobTable jobs, Dialect dialect, FencingListener listener, boolean endsSessions) {
        this.dataSource = dataSource;
        this.jobs = jobs;
        this.dialect = dialect;
        this.expired = new ExpiredClaims(dialect, jobs);
        this.listener = listener;
        this.endsSessions = endsSessions;
    }

    boolean endsSessions() {
        return endsSessions;
    }

    ExpiredClaims expired() {
        return expired;
    }

    /** Call on the claim's connection, before its commit if it has one, so that a pause here cannot skip a claim. */
    void replaced(Connection connection, ClaimRequest request, ClaimedJob claimed) throws SQLException {
        if (claimed.replacedEpoch().isEmpty()) {
            return;
        }
        ClaimMark stale =
                new ClaimMark(jobs, claimed.job(), claimed.replacedEpoch().getAsLong());
        if (request.isNamedLease() && !dialect.recordsOutcomes()) {
            expired.recordTakeover(connection, stale);
        }
        end(connection, stale);
    }

    /** After a claim by id found nothing: whether the job is free, once a paused holder's lock has been removed. */
    boolean makeClaimable(JobId job) throws SQLException {
        Optional<ClaimMark> free = Jdbc.inOwnStatement(dataSource, connection -> expired.claimable(connection, job));
        if (free.isPresent()) {
            unlock(List.of(free.get()));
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
            unlock(locked);
        }
        return !locked.isEmpty();
    }

    /** Makes the expired jobs pending. The claims that follow are no takeovers, so the sessions are ended here. */
    long rescue() throws SQLException {
        long count = rescueUnlocked();
        return sweep(JobFilter.NONE) ? count + rescueUnlocked() : count;
    }

    /** Reports the sessions for which a transaction of this claim may have waited in vain. */
    void reportLockTimeout(Connection connection, ClaimMark claim) throws SQLException {
        report(
                claim,
                ids(dialect.blockingSessions(connection, claim)),
                "a fenced transaction timed out waiting for a lock");
    }

    private long rescueUnlocked() throws SQLException {
        long total = 0;
        long count;
        do {
            count = Jdbc.inShortTransaction(dataSource, dialect, RESCUE_IDLE_LIMIT, connection -> {
                List<ClaimMark> rescued = expired.rescue(connection, BATCH);
                for (ClaimMark claim : rescued) {
                    end(connection, claim);
                }
                return rescued.size();
            });
            total += count;
        } while (count == BATCH);
        return total;
    }

    private void unlock(List<ClaimMark> claims) throws SQLException {
        List<ClaimMark> silent = Jdbc.inOwnStatement(
                dataSource, connection -> stillBlocked(connection, unreported(connection, claims), SILENCE));
        List<ClaimMark> ended = new ArrayList<>();
        for (ClaimMark claim : silent) {
            if (Jdbc.inShortTransaction(
                    dataSource, dialect, IDLE_LIMIT, connection -> endOrRemember(connection, claim))) {
                ended.add(claim);
            }
        }
        if (!ended.isEmpty()) {
            Jdbc.inOwnStatement(dataSource, connection -> stillBlocked(connection, ended, ROLLBACK_WAIT));
        }
    }

    private List<ClaimMark> unreported(Connection connection, List<ClaimMark> claims) throws SQLException {
        reported.values().removeIf(report -> report.until().hasPassed());
        List<ClaimMark> unreported = new ArrayList<>();
        for (ClaimMark claim : claims) {
            Reported report = reported.get(claim);
            if (report == null || !report.sessions().equals(dialect.markedSessions(connection, claim))) {
                unreported.add(claim);
            }
        }
        return unreported;
    }

    /** Returns the claims whose rows stay locked for the whole time, without a renewal or a signal. */
    private List<ClaimMark> stillBlocked(Connection connection, List<ClaimMark> claims, Duration time)
            throws SQLException {
        Deadline end = Deadline.after(time);
        List<ClaimMark> blocked = claims;
        for (int probe = 0; probe < MIN_PROBES || !end.hasPassed(); probe++) {
            List<ClaimMark> next = new ArrayList<>();
            for (ClaimMark claim : blocked) {
                if (expired.isBlocked(connection, claim) && !dialect.isSignalled(connection, claim)) {
                    next.add(claim);
                }
            }
            blocked = next;
            if (blocked.isEmpty() || Thread.currentThread().isInterrupted()) {
                return List.of();
            }
            LockSupport.parkNanos(PROBE_INTERVAL.toNanos());
        }
        return blocked;
    }

    private boolean endOrRemember(Connection connection, ClaimMark claim) throws SQLException {
        List<Long> marked = dialect.markedSessions(connection, claim);
        if (marked.isEmpty()) {
            List<Long> blocking = dialect.blockingSessions(connection, claim);
            report(
                    claim,
                    blocking.isEmpty() ? List.of(OptionalLong.empty()) : ids(blocking),
                    "it has locked the job's row, and is not known to be a fenced transaction of the expired claim");
        } else if (end(connection, claim)) {
            return true;
        }
        reported.put(claim, new Reported(marked, Deadline.after(REPORT_INTERVAL)));
        return false;
    }

    /** Returns false if a session is left. A failure is only reported, since it must not cost the caller its claim. */
    private boolean end(Connection connection, ClaimMark claim) {
        List<Long> marked = List.of();
        try {
            marked = dialect.markedSessions(connection, claim);
            if (!endsSessions) {
                report(claim, ids(marked), "session termination is switched off");
            } else if (!marked.isEmpty()) {
                dialect.endSessions(connection, claim).forEach(session -> ended(claim, session));
            }
            return endsSessions;
        } catch (SQLException e) {
            List<OptionalLong> sessions = marked.isEmpty() ? List.of(OptionalLong.empty()) : ids(marked);
            report(claim, sessions, "it could not be ended (" + e.getMessage() + ")");
            return false;
        }
    }

    private void ended(ClaimMark claim, long session) {
        LOGGER.log(
                Level.WARNING,
                "Ended database session " + session + ", which was in a transaction of the expired claim of job "
                        + claim.job() + " of " + jobs + ".");
        listener.sessionEnded(new BlockingSession(jobs.name(), claim.job(), OptionalLong.of(session)));
    }

    private void report(ClaimMark claim, List<OptionalLong> sessions, String why) {
        for (OptionalLong id : sessions) {
            BlockingSession session = new BlockingSession(jobs.name(), claim.job(), id);
            LOGGER.log(
                    Level.WARNING,
                    "Database session " + session.name() + " may block job " + claim.job() + " of " + jobs + ": " + why
                            + ". End that session or its worker.");
            listener.takeoverBlocked(session);
        }
    }

    private static List<OptionalLong> ids(List<Long> sessions) {
        return sessions.stream().map(OptionalLong::of).toList();
    }

    private record Reported(List<Long> sessions, Deadline until) {}
}
