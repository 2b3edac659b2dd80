package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * A shared counter in a table with one row. An update locks that row until its transaction ends, so epochs are issued
 * in the order in which the claims commit.
 */
final class CounterRow {

    /**
     * How far a claim moves a counter that is behind, on any database. During a rolling deployment, workers without the
     * counter add one to a job's epoch, and so overtake it. A counter that is further behind has been lost, and needs a
     * reset.
     */
    static final long MAX_CATCH_UP = 1_000_000;

    /**
     * Finds the greatest epoch of the names that may have overtaken the counter. Rows that they have written would
     * refuse a lower one. A larger table has a name for each message, whose claims advance the counter faster than any
     * one job.
     */
    static final String NEWEST_NAME =
            "SELECT COALESCE(MAX(e), 0) FROM (SELECT {epoch} AS e FROM {jobs} ORDER BY {id} LIMIT 500) AS sampled";

    private static final String RESERVE =
            "UPDATE {counter} SET epoch = CASE WHEN epoch BETWEEN ? AND ? THEN ? ELSE epoch END + ?";

    private CounterRow() {}

    /**
     * Reserves the next epochs and returns the last of them. They are above a stored one, unless that is too far ahead.
     */
    static long reserve(Connection connection, JobSchema jobs, long stored, int count) throws SQLException {
        return move(connection, jobs, RESERVE, stored - MAX_CATCH_UP, stored, stored, count);
    }

    /** Advances the counter to this epoch, unless it is already greater. */
    static long moveTo(Connection connection, JobSchema jobs, long atLeast) throws SQLException {
        return move(connection, jobs, "UPDATE {counter} SET epoch = GREATEST(epoch, ?)", atLeast);
    }

    private static long move(Connection connection, JobSchema jobs, String update, Object... operands)
            throws SQLException {
        Jdbc.update(connection, jobs.sql(update), operands);
        try (PreparedStatement statement =
                        connection.prepareStatement(jobs.sql("SELECT epoch FROM {counter} FOR UPDATE"));
                ResultSet rows = statement.executeQuery()) {
            if (!rows.next()) {
                throw new SQLException(jobs.sql("The shared counter {counter} has no row. Insert one with epoch 0."));
            }
            long epoch = rows.getLong(1);
            if (rows.next()) {
                throw new SQLException(jobs.sql("The shared counter {counter} has more than one row."
                        + " Keep only the one with the highest epoch."));
            }
            return epoch;
        }
    }

    /** Returns the error for a shared counter that has issued an epoch no greater than the job's previous one. */
    static SQLException isBehind(JobSchema jobs, SQLException cause) {
        String counter = jobs.sharedCounter().orElse("of " + jobs);
        return new SQLException(
                "The shared counter " + counter + " has fallen behind the epochs of " + jobs
                        + ". Reset it with the command reset-epochs. A sequence must have CACHE 1.",
                cause);
    }
}
