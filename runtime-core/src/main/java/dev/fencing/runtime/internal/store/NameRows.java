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
import java.time.Duration;
import java.time.Instant;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TimeZone;

/** Reads the rows of a lease table. None of these statements takes a lock. */
public record NameRows(Dialect dialect, JobSchema jobs) {

    /** The prefix of the rows that the runtime keeps for itself. It sorts before the names that people choose. */
    public static final String RESERVED = "!fencing:";

    private static final String STATE = """
            SELECT {status}, CASE WHEN {run_at} <= {now} THEN 1 ELSE 0 END, CASE WHEN {lease} < {now} THEN 1 ELSE 0 END
              FROM {jobs} WHERE {id} = ?
            """;

    private static final String LAST_RUNS = """
            SELECT {status}, CASE WHEN {run_at} <= {now} THEN 1 ELSE 0 END, CASE WHEN {lease} < {now} THEN 1 ELSE 0 END,
                   {id}, {epoch}, {worker}, {run_at}, COALESCE({lease}, {run_at}), {now}
              FROM {jobs} WHERE {id} IN ({names})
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
                return row.next() ? state(row) : State.ABSENT;
            }
        }
    }

    /** Returns an entry for each name, of which there must be at least one. */
    public Map<JobId, LastRun> lastRuns(Connection connection, Collection<JobId> names) throws SQLException {
        Map<JobId, LastRun> runs = new HashMap<>();
        names.forEach(name -> runs.put(name, LastRun.NONE));
        String sql = LAST_RUNS.replace("{names}", String.join(", ", Collections.nCopies(names.size(), "?")));
        try (PreparedStatement statement = connection.prepareStatement(dialect.withClock(jobs.sql(sql)))) {
            Jdbc.bind(statement, names.stream().map(JobId::value).toArray());
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    JobId name = JobId.of(rows.getString(4));
                    runs.put(name, lastRun(connection, name, rows));
                }
            }
        }
        return runs;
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

    private State state(ResultSet row) throws SQLException {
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

    private LastRun lastRun(Connection connection, JobId name, ResultSet row) throws SQLException {
        State state = state(row);
        long epoch = row.getLong(5);
        // Only differences are used. In a zone with summer time, a driver would distort them.
        Calendar utc = Calendar.getInstance(TimeZone.getTimeZone("UTC"), Locale.ROOT);
        Instant due = row.getTimestamp(7, utc).toInstant();
        Instant end = row.getTimestamp(8, utc).toInstant();
        Instant now = row.getTimestamp(9, utc).toInstant();
        boolean isRenewedAside = state == State.EXPIRED
                && new SideRenewals(dialect).isValid(connection, new ClaimMark(jobs, name, epoch));
        return new LastRun(
                isRenewedAside ? State.HELD : state,
                epoch,
                Objects.requireNonNullElse(row.getString(6), ""),
                Duration.between(due, now),
                Duration.between(due.isBefore(ExpiredClaims.RECORD_END) ? end : due, now),
                Duration.between(end, now));
    }
}
