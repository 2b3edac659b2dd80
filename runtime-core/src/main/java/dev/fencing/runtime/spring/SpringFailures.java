package dev.fencing.runtime.spring;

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
        if (failure instanceof OutcomeUnknownException) {
            return new HeuristicCompletionException(HeuristicCompletionException.STATE_UNKNOWN, failure);
        }
        DataAccessException known = new SQLExceptionSubclassTranslator().translate("Fencing", null, failure);
        return known != null ? known : new UncategorizedSQLException("Fencing", null, failure);
    }
}
