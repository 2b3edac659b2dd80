package dev.fencing.sqlrules.survey;

import java.util.List;
import java.util.Set;

/** Who runs the statements of a table, and in which order. */
public interface StatementOrder {
    /** Whether some path runs a statement after one of {@code earlier}, with none of {@code between} in between. */
    boolean follows(SurveyedStatement statement, List<SurveyedStatement> earlier, List<SurveyedStatement> between);

    /** The same, on a path through no catch block. A failure can also follow the statement that completes a job. */
    boolean followsWithoutFailure(
            SurveyedStatement statement, List<SurveyedStatement> earlier, List<SurveyedStatement> between);

    /** Whether every path to a statement has run one of {@code earlier} in the same transaction. */
    boolean sharesTransaction(SurveyedStatement statement, List<SurveyedStatement> earlier);

    /** Returns the names of the jobs and listeners that reach a statement. */
    Set<String> jobs(SurveyedStatement statement);

    boolean isOfRequest(SurveyedStatement statement);

    /** Whether a request or a declared non-job writer reaches a statement, and no job does. */
    boolean isOnlyOfRequests(SurveyedStatement statement);

    boolean isCalled(SurveyedStatement statement);

    /**
     * Says who runs a change that is no claim, from its callers alone.
     *
     * @param reaping the queries that choose held jobs by their age
     */
    default InferredTable.Role roleOf(
            SurveyedStatement write, List<SurveyedStatement> claims, List<SurveyedStatement> reaping) {
        if (follows(write, claims, reaping)) {
            return InferredTable.Role.WORKER;
        } else if (follows(write, reaping, claims)) {
            return InferredTable.Role.REAPER;
        }
        return roleOutsideJobs(write);
    }

    /** The same for a statement of neither a worker nor a reaper. */
    default InferredTable.Role roleOutsideJobs(SurveyedStatement write) {
        if (write.source().path().endsWith(".sql")) {
            return InferredTable.Role.SCRIPT;
        }
        return isOnlyOfRequests(write) ? InferredTable.Role.REQUEST : InferredTable.Role.OTHER;
    }
}
