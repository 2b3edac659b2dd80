package dev.fencing.runtime.internal.fence;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The errors for the few calls that cannot be both fenced and unchanged. */
final class Refusals {
    private static final String NOT_SUPPORTED = "0A000";

    /** PostgreSQL's SQLSTATEs for a statement that must begin its transaction, and for a procedure that ends it. */
    private static final Set<String> NEEDS_OWN_TRANSACTION = Set.of("25001", "2D000");

    private Refusals() {}

    static SQLException diagnostics() {
        return new SQLFeatureNotSupportedException(
                "This statement asks about the previous one, which Fencing has checked and committed with statements of"
                        + " its own. Use the update count or getWarnings(), or send both in one transaction.",
                NOT_SUPPORTED);
    }

    static SQLException ownTransactions(@Nullable SQLException cause) {
        return new SQLFeatureNotSupportedException(
                "This SQL controls its own transactions or table locks, so Fencing must mark its session. That is not"
                        + " possible behind a proxy such as PgBouncer, on H2, on a cluster, or after the job has completed."
                        + " Connect to the server directly, or control the transactions through JDBC.",
                NOT_SUPPORTED,
                cause);
    }

    /** Adds the remedy if a call has failed because it was put in a transaction. */
    static SQLException explain(SQLException failure) {
        return failure.getSQLState() != null && NEEDS_OWN_TRANSACTION.contains(failure.getSQLState())
                ? ownTransactions(failure)
                : failure;
    }
}
