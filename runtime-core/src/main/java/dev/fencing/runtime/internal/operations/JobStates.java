package dev.fencing.runtime.internal.operations;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.operations.JobStatus.State;
import dev.fencing.runtime.internal.renewal.RenewalConnections;
import dev.fencing.runtime.internal.store.ClaimMark;
import dev.fencing.runtime.internal.store.LeaseRow;
import dev.fencing.runtime.internal.store.NameRows;
import dev.fencing.runtime.internal.store.WorkerColumn;
import dev.fencing.runtime.internal.store.WorkerColumn.Mark;
import dev.fencing.runtime.internal.takeover.Sessions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Says in plain words what the rows of a lease table mean. */
final class JobStates {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final NameRows rows;
    private final Sessions sessions;
    private final RenewalConnections connections;

    /** @param connections those for renewals, because requests that wait for a runaway job's locks may fill the pool */
    JobStates(NameRows rows, Sessions sessions, RenewalConnections connections) {
        this.rows = rows;
        this.sessions = sessions;
        this.connections = connections;
    }

    List<String> names(String after, int limit) throws SQLException {
        return use(connection -> rows.names(connection, after, limit));
    }

    List<String> openNames(int limit) throws SQLException {
        return use(connection -> rows.openNames(connection, limit));
    }

    <T> T use(Jdbc.Work<T> work) throws SQLException {
        return connections.use(TIMEOUT, (int) TIMEOUT.toSeconds(), work);
    }

    List<JobStatus> of(Collection<String> names) throws SQLException {
        List<JobStatus> all = new ArrayList<>();
        for (String name : names) {
            all.add(use(connection -> {
                LeaseRow row = rows.read(connection, JobId.of(name));
                return describe(name, row, staleSessions(connection, JobId.of(name), row));
            }));
        }
        return all;
    }

    /** Returns the sessions of earlier runs that are still open. It looks twice, since a healthy run's come and go. */
    Set<Long> staleSessions(Connection connection, JobId name, LeaseRow row) throws SQLException {
        boolean isHeld = row.state() == LeaseRow.State.HELD;
        if (!sessions.canEnd() || !(isHeld || row.state() == LeaseRow.State.EXPIRED || row.isLeftToOperator())) {
            return Set.of();
        }
        ClaimMark claim = rows.mark(name, row.epoch());
        Set<Long> stale = look(connection, claim, isHeld);
        if (!stale.isEmpty()) {
            stale.retainAll(look(connection, claim, isHeld));
        }
        return stale;
    }

    private Set<Long> look(Connection connection, ClaimMark claim, boolean isHeld) throws SQLException {
        Set<Long> stale = new TreeSet<>(sessions.uncheckedSessions(connection, claim));
        if (isHeld) {
            stale.removeAll(sessions.markedSessions(connection, claim));
        } else {
            stale.addAll(sessions.markedSessions(connection, claim));
            stale.addAll(sessions.blockingSessions(connection, claim));
        }
        stale.addAll(sessions.markedSessions(connection, new ClaimMark(claim.jobs(), claim.job(), claim.epoch() - 1)));
        return stale;
    }

    private static JobStatus describe(String name, LeaseRow row, Set<Long> stale) {
        WorkerColumn worker = row.worker();
        String who = worker.printableName();
        String attempt = worker.attempt() > 1 ? ", attempt " + worker.attempt() : "";
        String due = ago(row.sinceDue());
        if (!stale.isEmpty()) {
            return new JobStatus(name, State.BLOCKED, "Blocked by " + sessions(stale) + " of an earlier run.");
        }
        if (row.pause().isPresent() && (row.isPaused() || row.showsNoRun())) {
            LeaseRow.Pause pause = row.pause().get();
            String end = Instant.now().minus(pause.sinceEnd()).isAfter(Operator.LAST_TIME)
                    ? "further notice"
                    : ago(pause.sinceEnd());
            return row.isPaused()
                    ? new JobStatus(name, State.PAUSED, "Paused until " + end + ": " + pause.reason())
                    : new JobStatus(name, State.IDLE, "Its pause ended at " + end + ", and it has not run since.");
        }
        String ending = (row.hasEnd() ? " at " + ago(row.sinceEnd()) : "") + attempt + "."
                + (row.isInInterval() ? " Its minimum interval ends at " + due + "." : "")
                + (row.isLeftToOperator() ? unfinished(row) : "");
        if (row.isUnfinished() && worker.mark() == Mark.STOPPED) {
            return new JobStatus(name, State.STOPPED, "The run on " + who + " was stopped" + ending);
        }
        return switch (row.state()) {
            case ABSENT -> new JobStatus(name, State.NEVER_RUN, "It has never run.");
            case HELD -> new JobStatus(name, State.RUNNING, "Running on " + who + since(row) + attempt + ".");
            case SUCCEEDED ->
                new JobStatus(
                        name,
                        State.SUCCEEDED,
                        "The last run succeeded on " + who + attempt + "."
                                + (row.hasDueTime()
                                        ? " It began, or its minimum interval ended, at " + due + "."
                                        : ""));
            case IN_INTERVAL ->
                new JobStatus(
                        name,
                        State.WAITING,
                        "The last run succeeded on " + who + attempt + ". Its minimum interval ends at " + due + ".");
            case POSTPONED -> new JobStatus(name, State.WAITING, "The last run postponed it until " + due + ".");
            case EXPIRED, RELEASED, FAILED ->
                new JobStatus(
                        name,
                        worker.isReported() ? State.GIVEN_UP : State.UNFINISHED,
                        (worker.isReported() ? "Given up. " : "") + "The last run on " + who
                                + (row.isLost() ? " was lost" : " failed") + ending);
        };
    }

    /** Says how to continue a run that recovery leaves to the operator, if the row has one. */
    static String unfinished(LeaseRow row) {
        return row.worker()
                .run()
                .filter(run -> row.isUnfinished())
                .map(
                        run -> " Its run of " + run.firstStart()
                                + " is unfinished, and is not resumed by itself. To continue it, send run before the job next starts.")
                .orElse("");
    }

    static String sessions(Set<Long> ids) {
        return (ids.size() == 1 ? "database session " : "database sessions ")
                + String.join(", ", ids.stream().map(String::valueOf).toList());
    }

    /** The record of a takeover may have replaced the start. */
    private static String since(LeaseRow row) {
        return row.age().equals(row.sinceDue()) || row.worker().run().isPresent() ? " since " + ago(row.age()) : "";
    }

    private static String ago(Duration time) {
        return Instant.now().minus(time).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
