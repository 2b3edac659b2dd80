package dev.fencing.runtime;

import java.sql.SQLException;
import java.sql.Statement;

/**
 * Thrown when the driver returns {@link Statement#SUCCESS_NO_INFO} for a batch, so fenced-out entries cannot be
 * identified. Roll back the transaction.
 *
 * <p>The cause is batch rewriting: {@code reWriteBatchedInserts=true} for inserts and upserts on PostgreSQL,
 * {@code useBulkStmts=true} on MariaDB, or {@code rewriteBatchedStatements=true} on MySQL.
 */
public final class UnreportedCountException extends SQLException {

    private static final long serialVersionUID = 1L;

    UnreportedCountException(int index) {
        super("The driver reported no update count (-2) for statement " + index
                + " of the batch. Switch off batch rewriting (reWriteBatchedInserts, useBulkStmts,"
                + " rewriteBatchedStatements).");
    }
}
