package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A job that has just been claimed.
 *
 * @param epoch the new epoch
 * @param replacedEpoch the epoch of the expired claim, if this is a takeover
 * @param dueSince the job's due time, if the claim statement returns it
 * @param schema the connection's schema, if the claim statement returns it to save a round trip
 */
public record ClaimedJob(
        JobId job, long epoch, OptionalLong replacedEpoch, Optional<Instant> dueSince, Optional<String> schema) {

    /** Returns a copy with another epoch. */
    public ClaimedJob withEpoch(long next) {
        return new ClaimedJob(job, next, replacedEpoch, dueSince, schema);
    }

    /**
     * Runs a query whose columns are a job's id and epoch, optionally followed by the other components of
     * {@link ClaimedJob} in their order.
     */
    public static List<ClaimedJob> query(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            Jdbc.bind(statement, parameters);
            try (ResultSet rows = statement.executeQuery()) {
                List<ClaimedJob> claimed = new ArrayList<>();
                int columns = rows.getMetaData().getColumnCount();
                while (rows.next()) {
                    // PostgreSQL's '-infinity' arrives as OffsetDateTime.MIN, which the next claim cannot use as the
                    // start of its scan.
                    Optional<Instant> dueSince = columns > 3
                            ? Optional.ofNullable(rows.getObject(4, OffsetDateTime.class))
                                    .filter(since -> !since.equals(OffsetDateTime.MIN))
                                    .map(OffsetDateTime::toInstant)
                            : Optional.empty();
                    OptionalLong replaced = columns > 2 && rows.getObject(3) != null
                            ? OptionalLong.of(rows.getLong(3))
                            : OptionalLong.empty();
                    Optional<String> schema = Optional.ofNullable(columns > 4 ? rows.getString(5) : null);
                    claimed.add(
                            new ClaimedJob(new JobId(rows.getObject(1)), rows.getLong(2), replaced, dueSince, schema));
                }
                return claimed;
            }
        }
    }
}
