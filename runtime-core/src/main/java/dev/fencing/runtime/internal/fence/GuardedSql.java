package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Tries a statement in a PostgreSQL transaction, and commits in the same round trip if asked to. The server skips the
 * rest of a string after an error, so the statement is made to fail unless it finds exactly what it looks for. A
 * savepoint keeps that failure from aborting the application's transaction.
 */
final class GuardedSql {
    private GuardedSql() {}

    /** Returns a query that fails unless the statement selects or changes a row. */
    static String requireRow(String statement) {
        return "WITH found AS (" + statement + (statement.startsWith("SELECT") ? "" : " RETURNING 1")
                + ") SELECT 1 / count(*) AS fencing_check FROM found";
    }

    /**
     * Returns empty if the guard has succeeded. Otherwise returns its failure, and leaves the transaction as it was.
     *
     * @throws SQLException if the commit has failed, the connection has broken, or the transaction was aborted before
     */
    static Optional<SQLException> attempt(
            Connection transaction, Dialect dialect, String guard, boolean commits, Object... parameters)
            throws SQLException {
        String sql =
                "SAVEPOINT fencing_check; " + guard + "; " + (commits ? "COMMIT" : "RELEASE SAVEPOINT fencing_check");
        try {
            Jdbc.execute(transaction, sql, parameters);
            return Optional.empty();
        } catch (SQLException failure) {
            if (Failures.isAbortedTransaction(failure) || !undo(transaction, dialect, failure)) {
                throw failure;
            }
            return Optional.of(failure);
        }
    }

    private static boolean undo(Connection transaction, Dialect dialect, SQLException failure) {
        try {
            if (transaction.isClosed() || !dialect.hasBegun(transaction)) {
                return false;
            }
            Jdbc.execute(transaction, "ROLLBACK TO SAVEPOINT fencing_check; RELEASE SAVEPOINT fencing_check");
            return true;
        } catch (SQLException e) {
            failure.addSuppressed(e);
            return false;
        }
    }
}
