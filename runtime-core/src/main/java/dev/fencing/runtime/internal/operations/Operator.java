package dev.fencing.runtime.internal.operations;

import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.claim.NameClaimer;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.job.JobSpec;
import dev.fencing.runtime.internal.store.ClaimMark;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.LeaseRow;
import dev.fencing.runtime.internal.store.OperatorStatements;
import dev.fencing.runtime.internal.store.WorkerColumn;
import dev.fencing.runtime.internal.store.WorkerColumn.Mark;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** Stops and pauses jobs. A stop is a takeover that starts nothing, and a pause is a due time in the future. */
final class Operator {

    record Answer(boolean isDone, String message) {

        Answer and(String more) {
            return new Answer(isDone, message + more);
        }
    }

    /** MySQL's timestamps end a little later. A pause until further notice lasts one day longer. */
    static final Instant LAST_TIME = Instant.parse("2038-01-01T00:00:00Z");

    private static final String TEMPLATE = "has an expression in its name, and an action applies to one name only."
            + " Nothing has been changed. List the job's names, and repeat the action for each.";

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration END_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(20);

    /** If the operator's process dies during a stop, the name is free after this time. */
    private static final JobSpec TAKEOVER = JobSpec.DEFAULTS
            .by("", Duration.ofSeconds(10))
            .with(new JobSpec.IfHeld(JobSpec.Mode.RESUME_LOST, STOP_TIMEOUT));

    private final NameClaimer names;
    private final JobStates states;

    Operator(NameClaimer names, JobStates states) {
        this.names = names;
        this.states = states;
    }

    Answer stop(JobId name) throws SQLException {
        if (isTemplate(name, measureAndRead(name))) {
            return refuse(name, TEMPLATE);
        }
        String withdrawn = withdrawRequest(name);
        return stop(name, Optional.empty()).and(withdrawn);
    }

    Answer pause(JobId name, String reason, Optional<Instant> until, boolean stops) throws SQLException {
        if (until.filter(time -> time.isBefore(Instant.now()) || time.isAfter(LAST_TIME))
                .isPresent()) {
            throw new IllegalArgumentException(
                    "A pause must end between now and 2038. Leave the time out to pause until further notice.");
        }
        if (isTemplate(name, measureAndRead(name))) {
            return refuse(name, TEMPLATE);
        }
        WorkerColumn longest = WorkerColumn.of(reason, Optional.empty(), Mark.PAUSED_AFTER_SUCCESS, 1);
        if (reason.isBlank() || !names.fit(longest).equals(longest.text(Integer.MAX_VALUE))) {
            throw new IllegalArgumentException("Give a reason for the pause. The usual lease table has room for "
                    + (WorkerColumn.USUAL_WIDTH
                            - longest.text(Integer.MAX_VALUE).length()
                            + reason.length())
                    + " characters.");
        }
        names.requireValid(name);
        Pause pause = new Pause(reason, until.orElse(LAST_TIME.plus(Duration.ofDays(1))));
        String withdrawn = stops ? withdrawRequest(name) : "";
        for (Deadline end = Deadline.after(END_TIMEOUT); !end.hasPassed(); rest()) {
            LeaseRow row = read(name);
            if (row.state() == LeaseRow.State.EXPIRED || (row.state() == LeaseRow.State.HELD && stops)) {
                return stop(name, Optional.of(pause)).and(withdrawn);
            }
            if (row.state() != LeaseRow.State.HELD && write(name, row, pause)) {
                return paused(name, row).and(withdrawn);
            }
        }
        return refuse(name, "is running, and has not been paused. Try again later, or pause it with the option stop.");
    }

    Answer endPause(JobId name) throws SQLException {
        LeaseRow row = read(name);
        if (!row.isPaused()) {
            return confirm(name, "is not paused.");
        }
        return states.use(connection -> statements().endPause(connection, name))
                ? confirm(
                        name,
                        "is no longer paused. It runs when it is next called, or now if a call is waiting."
                                + JobStates.unfinished(row))
                : refuse(name, "has changed meanwhile, or its row is locked. Try again.");
    }

    private record Pause(String reason, Instant until) {}

    /** @param pause replaces the operator's claim, so that no timer can come between the two */
    private Answer stop(JobId name, Optional<Pause> pause) throws SQLException {
        Optional<LeaseRow> stopped = Optional.empty();
        for (Deadline end = Deadline.after(STOP_TIMEOUT); !end.hasPassed(); rest()) {
            LeaseRow row = read(name);
            if (row.state() != LeaseRow.State.HELD
                    && (!row.isUnfinished() || row.pause().isPresent())) {
                if (pause.isPresent() && !write(name, row, pause.get())) {
                    continue;
                }
                return unlessBlocked(
                        name, pause.isPresent() ? paused(name, row) : confirm(name, "has no run to stop."));
            }
            if (stopped.filter(
                            last -> row.epoch() > last.epoch() && row.worker().mark() == Mark.STOPPED)
                    .isPresent()) {
                return refuse(
                        name,
                        "has lost its lease, but one of its sessions can still commit and could not be ended. "
                                + states.of(Set.of(name.toString())).get(0).description()
                                + " End that session or its worker, and repeat this action.");
            }
            stopped = Optional.of(row);
            Optional<FencingToken> claim = takeOver(name, row);
            if (claim.isPresent()) {
                if (pause.isEmpty() || !write(name, read(name), pause.get())) {
                    states.use(connection -> names.failOn(connection, claim.get()));
                }
                return unlessBlocked(name, afterTakeover(name, row, pause.isPresent()));
            }
        }
        return refuse(
                name,
                "has not been stopped, because its row in the lease table stays locked. The log names the session,"
                        + " if it is known. End that session or its worker, and repeat this action.");
    }

    private Answer afterTakeover(JobId name, LeaseRow row, boolean pauses) throws SQLException {
        String run = "has been stopped on " + row.worker().printableName() + ". That run commits nothing more.";
        LeaseRow after = read(name);
        if (pauses && !after.isPaused()) {
            return refuse(name, run + " It has not been paused. Try again.");
        }
        return confirm(
                name,
                run
                        + (pauses
                                ? " The job is paused."
                                : " The job runs again when it is next called. A waiting call, a caller that retries or a restarted"
                                        + " process may do that at once. To prevent it, pause the job with the option stop.")
                        + JobStates.unfinished(after));
    }

    /**
     * First lets the lease expire and marks the run, so that nobody resumes it. If the run has locked its row, ending
     * its sessions frees the row. The operator's claim runs nothing, and so needs no ticket.
     */
    private Optional<FencingToken> takeOver(JobId name, LeaseRow row) throws SQLException {
        String worker = names.fit(row.worker().marked(Mark.STOPPED).withTicket(Optional.empty()));
        ClaimMark run = names.rows().mark(name, row.epoch());
        boolean isExpired = states.use(connection -> {
            boolean isMarked = statements().expire(connection, name, row, worker);
            names.endSessions(connection, run);
            return isMarked || statements().expire(connection, name, row, worker);
        });
        ClaimRequest request = TAKEOVER.request(name, worker, OptionalLong.of(row.epoch()))
                .forOperator(row)
                .takingOver();
        return isExpired
                ? states.use(connection -> names.takeOverOn(connection, request, TAKEOVER.lease()))
                : Optional.empty();
    }

    /** A session takes a moment to end. */
    private Answer unlessBlocked(JobId name, Answer answer) throws SQLException {
        for (Deadline end = Deadline.after(END_TIMEOUT); ; rest()) {
            Set<Long> left = states.use(connection ->
                    states.staleSessions(connection, name, names.rows().read(connection, name)));
            if (left.isEmpty()) {
                return answer;
            }
            if (end.hasPassed()) {
                return new Answer(
                        false,
                        answer.message() + " But " + JobStates.sessions(left) + " could not be ended, and may hold"
                                + " locks. End it, or stop its worker.");
            }
        }
    }

    private boolean write(JobId name, LeaseRow row, Pause pause) throws SQLException {

        return states.use(connection -> statements().pause(connection, name, row, pause.reason(), pause.until()));
    }

    private static Answer paused(JobId name, LeaseRow row) {
        if (row.state() == LeaseRow.State.ABSENT) {
            return confirm(name, "is paused. It has never run, so check its name.");
        }
        return confirm(name, "is paused." + JobStates.unfinished(row));
    }

    private String withdrawRequest(JobId name) throws SQLException {
        return states.use(connection -> statements().takeRequest(connection, name))
                ? " Any run that was waiting for its scheduler has been withdrawn."
                : "";
    }

    /** A name under which a job has really run may contain any text. */
    private static boolean isTemplate(JobId name, LeaseRow row) {
        return row.showsNoRun() && name.toString().matches("(?s).*[#$]\\{.*");
    }

    private LeaseRow measureAndRead(JobId name) throws SQLException {
        return states.use(connection -> {
            names.measure(connection);
            return names.rows().read(connection, name);
        });
    }

    private LeaseRow read(JobId name) throws SQLException {
        return states.use(connection -> names.rows().read(connection, name));
    }

    private OperatorStatements statements() {
        return names.operatorStatements();
    }

    private static Answer confirm(JobId name, String text) {
        return new Answer(true, "The job " + name.printable() + " " + text);
    }

    private static Answer refuse(JobId name, String text) {
        return new Answer(false, "The job " + name.printable() + " " + text);
    }

    private static void rest() {
        LockSupport.parkNanos(PROBE_INTERVAL.toNanos());
    }
}
