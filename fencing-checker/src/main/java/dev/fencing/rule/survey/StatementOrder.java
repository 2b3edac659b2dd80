package dev.fencing.rule.survey;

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

    boolean isCalled(SurveyedStatement statement);
}
