package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.MariaDb;
import dev.fencing.runtime.internal.jdbc.PostgreSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** The statements that claim jobs, which differ between databases. */
public interface Claims {

    static Claims of(Dialect dialect) {
        if (dialect instanceof PostgreSql) {
            return new PostgreSqlClaims(dialect);
        }
        return dialect instanceof MariaDb ? new MariaDbClaims(dialect) : new H2Claims(dialect);
    }

    /**
     * Claims the jobs that are free and gives each a new epoch, in one statement if the database supports that. The
     * connection is in auto-commit mode if and only if {@link #claimsInOneStatement} is true. A job whose row is locked
     * is skipped.
     */
    List<ClaimedJob> claim(Connection connection, JobSchema jobs, ClaimRequest request) throws SQLException;

    /** Whether {@link #claim} is one statement for this request. */
    boolean claimsInOneStatement(JobSchema jobs, ClaimRequest request);

    /** Locks a shared counter until the transaction ends, advances it to at least this epoch, and returns its value. */
    long moveSharedCounter(Connection connection, JobSchema jobs, long atLeast) throws SQLException;

    /**
     * Creates the row of a name as claimed, with an epoch above the given one and the floor of {@link Purge}. Returns
     * nothing if the row exists, without waiting for its lock. Requires auto-commit mode and per-job counters.
     */
    List<ClaimedJob> create(Connection connection, JobSchema jobs, ClaimRequest request, long above)
            throws SQLException;
}
