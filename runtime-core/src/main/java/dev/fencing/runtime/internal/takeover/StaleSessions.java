package dev.fencing.runtime.internal.takeover;

import dev.fencing.runtime.BlockingSession;
import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.store.ClaimMark;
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
import java.util.function.LongPredicate;

/** Ends the database sessions of an expired claim for a {@link Takeover}, and reports those that it cannot end. */
public final class StaleSessions {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.Takeover");
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(30);
    private static final Duration END_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(5);

    private final JobSchema jobs;
    private final Dialect dialect;
    private final FencingListener listener;
    private final boolean endsSessions;

    /**
     * The expired claims whose sessions could not be ended and have been reported. Takeovers skip them, instead of
     * waiting for each again, until {@link #REPORT_INTERVAL} has passed or their sessions change.
     */
    private final Map<ClaimMark, Reported> reported = new ConcurrentHashMap<>();

    public StaleSessions(JobSchema jobs, Dialect dialect, FencingListener listener, boolean endsSessions) {
        this.jobs = jobs;
        this.dialect = dialect;
        this.listener = listener;
        this.endsSessions = endsSessions;
    }

    public boolean canBeEnded() {
        return endsSessions;
    }

    /** After a lock timeout in a fenced transaction of this claim, reports the sessions that may hold the lock. */
    public void reportLockTimeout(Connection connection, ClaimMark claim) throws SQLException {
        report(
                claim,
                ids(Sessions.of(dialect).blockingSessions(connection, claim)),
                "a fenced transaction timed out waiting for a lock");
    }

    public List<ClaimMark> unreported(Connection connection, List<ClaimMark> claims) throws SQLException {
        reported.values().removeIf(report -> report.until().hasPassed());
        List<ClaimMark> unreported = new ArrayList<>();
        for (ClaimMark claim : claims) {
            Reported report = reported.get(claim);
            if (report == null || !report.sessions().equals(Sessions.of(dialect).markedSessions(connection, claim))) {
                unreported.add(claim);
            }
        }
        return unreported;
    }

    /**
     * As {@link #end}, for an expired claim that is still in the job's row, where later takeovers will find it again.
     * If its sessions cannot be ended, it is added to {@link #reported}. Returns whether they were ended.
     */
    public boolean endOrRemember(Connection connection, ClaimMark claim) throws SQLException {
        List<Long> marked = Sessions.of(dialect).markedSessions(connection, claim);
        if (marked.isEmpty()) {
            List<Long> blocking = Sessions.of(dialect).blockingSessions(connection, claim);
            report(
                    claim,
                    blocking.isEmpty() ? List.of(OptionalLong.empty()) : ids(blocking),
                    "it has locked the job's row, and is not known to be a fenced transaction of the expired claim");
        } else if (end(connection, claim, false)) {
            return true;
        }
        reported.put(claim, new Reported(marked, Deadline.after(REPORT_INTERVAL)));
        return false;
    }

    /**
     * Ends the sessions of a claim that a new claim or a rescue replaces. Returns false, after reporting them, if some
     * remain that could commit without checking the claim.
     */
    public boolean endReplaced(Connection connection, ClaimMark claim) throws SQLException {
        end(connection, claim, false);
        return endUnchecked(connection, claim, session -> true, endsSessions);
    }

    /** Ends the sessions of a claim that an operator stops, although its lease may be valid. */
    public void endWhileLeased(Connection connection, ClaimMark claim) {
        end(connection, claim, true);
    }

    /**
     * Ends one session with the unchecked mark of this worker's own claim, and returns whether it is gone. It does so
     * even if session termination is switched off, because nothing else keeps that session from committing.
     *
     * @param reason says in the log why, if the session is still there
     */
    public boolean endOwn(Connection connection, ClaimMark claim, long session, Optional<String> reason)
            throws SQLException {
        if (reason.isPresent()
                && Sessions.of(dialect).uncheckedSessions(connection, claim).contains(session)) {
            LOGGER.log(
                    Level.WARNING,
                    "Ending this worker's own database session " + session + " of job "
                            + claim.job().printable() + " of " + jobs + ", because " + reason.get()
                            + " and the session could commit without a claim check.");
        }
        return endUnchecked(connection, claim, id -> id == session, true);
    }

    /** A session takes a moment to end, and a commit that it has begun may still succeed, so this waits for it. */
    private boolean endUnchecked(Connection connection, ClaimMark claim, LongPredicate filter, boolean mayEnd)
            throws SQLException {
        Sessions sessions = Sessions.of(dialect);
        Deadline deadline = Deadline.after(END_TIMEOUT);
        String reason = mayEnd ? "it has not ended yet" : "session termination is switched off";
        for (boolean isFirst = true; ; isFirst = false) {
            List<Long> left = sessions.uncheckedSessions(connection, claim).stream()
                    .filter(filter::test)
                    .toList();
            if (left.isEmpty()) {
                return true;
            }
            if (!mayEnd || deadline.hasPassed()) {
                report(claim, ids(left), "it can commit without a claim check, and " + reason);
                return false;
            }
            if (isFirst) {
                try {
                    sessions.endUnchecked(connection, claim, filter);
                } catch (SQLException e) {
                    reason = "it could not be ended (" + e.getMessage() + ")";
                }
            }
            LockSupport.parkNanos(PROBE_INTERVAL.toNanos());
        }
    }

    /**
     * Ends the claim's marked sessions, and returns false if that failed or is switched off. A failure is reported
     * instead of thrown, because the caller would otherwise lose the job that it has just claimed.
     */
    private boolean end(Connection connection, ClaimMark claim, boolean ignoresLease) {
        List<Long> marked = List.of();
        try {
            marked = Sessions.of(dialect).markedSessions(connection, claim);
            if (!endsSessions) {
                report(claim, ids(marked), "session termination is switched off");
            } else if (!marked.isEmpty()) {
                Sessions.of(dialect)
                        .endSessions(connection, claim, ignoresLease)
                        .forEach(session -> ended(claim, session));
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
                        + claim.job().printable() + " of " + jobs + ".");
        listener.sessionEnded(new BlockingSession(jobs.name(), claim.job(), OptionalLong.of(session)));
    }

    private void report(ClaimMark claim, List<OptionalLong> sessions, String reason) {
        for (OptionalLong id : sessions) {
            BlockingSession session = new BlockingSession(jobs.name(), claim.job(), id);
            LOGGER.log(
                    Level.WARNING,
                    "Database session " + session.name() + " may block job "
                            + claim.job().printable() + " of " + jobs + ": " + reason
                            + ". End that session or its worker.");
            listener.takeoverBlocked(session);
        }
    }

    private static List<OptionalLong> ids(List<Long> sessions) {
        return sessions.stream().map(OptionalLong::of).toList();
    }

    private record Reported(List<Long> sessions, Deadline until) {}
}
