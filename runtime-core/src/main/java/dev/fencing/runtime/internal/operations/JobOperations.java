package dev.fencing.runtime.internal.operations;

import dev.fencing.runtime.JobAccess;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.LeaseKeeper;
import dev.fencing.runtime.internal.claim.NameClaimer;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * What an operator can do to the jobs of a lease table, on whichever instance they run. Only {@link #run} needs the job
 * to be declared here. Thread-safe.
 *
 * <pre>{@code
 * JobOperations.Result result = JobOperations.of(keeper).stop("daily-bonus");
 * }</pre>
 */
public final class JobOperations {

    /**
     * The answer to an action.
     *
     * @param isDone whether the action has had its whole effect
     * @param message what has happened, and otherwise what to do
     */
    public record Result(boolean isDone, String message) {}

    private final JobStates states;
    private final Operator operator;
    private final RunCommand runCommand;

    private JobOperations(LeaseKeeper keeper) {
        NameClaimer names = JobAccess.names(keeper);
        this.states = new JobStates(
                names.rows(), names.sessions(), JobAccess.renewals(keeper).defaultConnections());
        this.operator = new Operator(names, states);
        this.runCommand = new RunCommand(names, JobAccess.runner(keeper));
    }

    /** Returns the operations on the table of this keeper's arbiter. The caller closes the keeper. */
    public static JobOperations of(LeaseKeeper keeper) {
        return new JobOperations(keeper);
    }

    /** Returns the states of these names, in their order. */
    public List<JobStatus> status(Collection<String> names) throws SQLException {
        return states.of(names);
    }

    /** Returns the next names after this text, in the database's order. The size of the table does not slow it. */
    public List<String> names(String after, int limit) throws SQLException {
        return states.names(after, limit);
    }

    /** Returns names that are running, paused or unfinished: at most this number for each status of the table. */
    public List<String> openNames(int limit) throws SQLException {
        return states.openNames(limit);
    }

    /**
     * Takes a name over from its current run, and starts nothing. If the result is done, that run commits nothing more
     * through the fence, its database sessions have been ended, and it is not resumed. The job's next call runs as
     * usual. It gives up after about 15 seconds.
     */
    public Result stop(String name) throws SQLException {
        return result(operator.stop(JobId.of(name)));
    }

    /**
     * Keeps all calls of a name from running, as if it were taken. If a run is going on, this waits a few seconds for
     * its end. An unfinished run is not resumed afterwards, but an operator's run continues it.
     *
     * @param until empty to pause until {@link #endPause}
     * @param stops whether to {@link #stop} a run that is going on, so that no other can begin in between
     * @throws IllegalArgumentException if the reason is blank or too long, or the time is not between now and 2038
     */
    public Result pause(String name, String reason, Optional<Instant> until, boolean stops) throws SQLException {
        return result(operator.pause(JobId.of(name), reason, until, stops));
    }

    /** Lets the calls of a paused name run again. It starts nothing. */
    public Result endPause(String name) throws SQLException {
        return result(operator.endPause(JobId.of(name)));
    }

    /** Starts a job that an application has declared to this keeper, and waits a moment for its claim. */
    public Result run(String name) throws SQLException {
        return result(runCommand.run(JobId.of(name)));
    }

    private static Result result(Operator.Answer answer) {
        return new Result(answer.isDone(), answer.message());
    }
}
