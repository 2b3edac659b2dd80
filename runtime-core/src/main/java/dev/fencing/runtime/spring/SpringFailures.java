package dev.fencing.runtime.spring;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.OutcomeUnknownException;
import java.sql.SQLException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.transaction.HeuristicCompletionException;

/** How the Spring integration reports a failure. */
final class SpringFailures {

    static final String WRAP_THE_POOL = "Define the pool as a bean and register FencingDataSourcePostProcessor, or wrap"
            + " the pool with FencingDataSource.of.";

    private SpringFailures() {}

    static RuntimeException translate(SQLException failure) {
        return translate("Fencing", failure);
    }

    /** Names the job, because a scheduler logs only the exception. */
    static RuntimeException translate(JobId job, SQLException failure) {
        return translate("Fenced job " + job.printable(), failure);
    }

    private static RuntimeException translate(String task, SQLException failure) {
        if (failure instanceof OutcomeUnknownException) {
            return new HeuristicCompletionException(HeuristicCompletionException.STATE_UNKNOWN, failure);
        }
        DataAccessException known = new SQLExceptionSubclassTranslator().translate(task, null, failure);
        return known != null ? known : new UncategorizedSQLException(task, null, failure);
    }
}
