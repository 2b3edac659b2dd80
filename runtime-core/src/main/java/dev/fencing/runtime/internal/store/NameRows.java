package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Reads the rows of a lease table. None of these statements takes a lock. */
public record NameRows(Dialect dialect, JobSchema jobs) {

    /** The prefix of the rows that the runtime keeps for itself. It sorts before the names that people choose. */
    public static final String RESERVED = "!fencing:";

    private static final String STATE = """
            SELECT {status}, CASE WHEN {run_at} <= {now} THEN 1 ELSE 0 END, CASE WHEN {lease} < {now} THEN 1 ELSE 0 END
              FROM {jobs} WHERE {id} = ?
            """;

    /** What a name's row says. */
    public enum State {
        /** It has no row: it has never been used, or has been purged. */
        ABSENT,
        /** It is free, and its last run did not succeed. */
        UNFINISHED,
        /** It is free, and its last run succeeded. */
        SUCCEEDED,
        /** Its last run succeeded, and the minimum interval has not passed. */
        IN_INTERVAL,
        /** Its last run has asked to be retried later. */
        POSTPONED,
        HELD,
        EXPIRED
    }

    public State state(Connection connection, JobId name) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(dialect.withClock(jobs.sql(STATE)))) {
            Jdbc.bind(statement, name.value());
            try (ResultSet row = statement.executeQuery()) {
                if (!row.next()) {
                    return State.ABSENT;
                }
                String status = row.getString(1);
                boolean isDue = row.getInt(2) == 1;
                if (status.equals(jobs.claimedStatus())) {
                    return row.getInt(3) == 1 ? State.EXPIRED : State.HELD;
                }
                if (jobs.isDone(status)) {
                    return isDue ? State.SUCCEEDED : State.IN_INTERVAL;
                }
                return isDue ? State.UNFINISHED : State.POSTPONED;
            }
        }
    }

    public boolean exists(Connection connection, JobId name) throws SQLException {
        return Jdbc.exists(connection, jobs.sql("SELECT 1 FROM {jobs} WHERE {id} = ?"), name.value());
    }

    /** Returns how many characters a name can have. */
    public int maxLength(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery(jobs.sql("SELECT {id} FROM {jobs} WHERE 1 = 0"))) {
            int length = none.getMetaData().getPrecision(1);
            return length > 0 ? length : Integer.MAX_VALUE;
        }
    }
}
