package dev.fencing.runtime.internal.jdbc;

import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.OutcomeUnknownException;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.Set;

/**
 * Recognises deadlocks, serialization failures and lock timeouts, and converts them to JDBC's
 * {@link SQLTransactionRollbackException}. The database has aborted the statement, so such a failure does not show
 * whether the claim is current.
 *
 * <p>Sources: SQLSTATE class 40 (ISO 9075); PostgreSQL, "Appendix A. Error Codes" (40001, 40P01, 55P03); MariaDB,
 * "Error Codes" (1205, 1213, 1020); H2, class {@code ErrorCode} (40001, 50200, 90131); SQL Server, "Database engine
 * events and errors" (1205, 3960).
 */
public final class RetryableFailure {

    private static final Set<String> SQL_STATES = Set.of("40001", "40P01", "55P03", "HYT00", "90131");
    private static final Set<Integer> VENDOR_CODES = Set.of(1020, 1205, 1213, 3960, 50200, 90131);

    private static final String ADVICE = "the database aborted the transaction; run it again under the same claim";

    private RetryableFailure() {}

    public static boolean is(SQLException failure) {
        String state = failure.getSQLState();
        return failure instanceof SQLTransactionRollbackException
                || (state != null && (state.startsWith("40") || SQL_STATES.contains(state)))
                || VENDOR_CODES.contains(failure.getErrorCode());
    }

    /** Converts a retryable failure and adds advice to its message. Returns any other failure unchanged. */
    public static SQLException of(SQLException failure) {
        boolean hasAdvice = failure.getMessage() != null && failure.getMessage().startsWith(ADVICE);
        if (hasAdvice || !is(failure)) {
            return failure;
        }
        return new SQLTransactionRollbackException(
                ADVICE + " (" + failure.getMessage() + ")", failure.getSQLState(), failure.getErrorCode(), failure);
    }

    /** Throws the retryable failure that a library such as JdbcTemplate has wrapped in this exception, if any. */
    public static void throwIfCauseOf(RuntimeException wrapper) throws SQLTransactionRollbackException {
        for (Throwable cause : Failures.causes(wrapper)) {
            if (cause instanceof ExecutionCancelledException || cause instanceof OutcomeUnknownException) {
                return; // These must not be retried, whatever their cause.
            }
            if (cause instanceof SQLException failure && is(failure)) {
                throw new SQLTransactionRollbackException(
                        of(failure).getMessage(), failure.getSQLState(), failure.getErrorCode(), wrapper);
            }
        }
    }
}
