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

    private CounterRow() {}

    /** Reserves the next epochs and returns the last of them. */
    static long reserve(Connection connection, JobSchema jobs, int count) throws SQLException {
        return move(connection, jobs, "UPDATE {counter} SET epoch = epoch + ?", count);
    }

    /** Advances the counter to this epoch, unless it is already greater. */
    static long moveTo(Connection connection, JobSchema jobs, long atLeast) throws SQLException {
        return move(connection, jobs, "UPDATE {counter} SET epoch = GREATEST(epoch, ?)", atLeast);
    }

    private static long move(Connection connection, JobSchema jobs, String update, long operand) throws SQLException {
        Jdbc.update(connection, jobs.sql(update), operand);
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
                        + ". Reset it with EpochReset. A sequence must have CACHE 1.",
                cause);
    }
}
