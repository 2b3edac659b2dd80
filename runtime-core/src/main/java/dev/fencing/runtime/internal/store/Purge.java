package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.NetworkTimeout;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Deletes the rows of names that are no longer used, without letting their epochs be issued again.
 *
 * <p>One reserved row, the <em>floor</em>, holds the greatest epoch that has been deleted. It is raised and committed
 * before any row is deleted. The statement that creates a name's row reads the floor under a shared lock and starts
 * above it, so it either ends before the floor is raised or sees the new value.
 */
public record Purge(DataSource dataSource, Dialect dialect, JobSchema jobs) {

    /** The id of the floor, as an SQL literal. */
    public static final String FLOOR = "'" + NameRows.RESERVED + "purged'";

    private static final int BATCH = 500;
    private static final int TIMEOUT_SECONDS = 30;
    private static final Duration IDLE_LIMIT = Duration.ofSeconds(5);

    /** How long to leave the statements that began before there was a floor to lock. */
    private static final Duration FIRST_FLOOR_DELAY = Duration.ofSeconds(1);

    /**
     * Its parameter is the negative age. The lease is the end of a run, or that of a {@linkplain SideRenewals renewal}.
     */
    private static final String UNUSED = """
            CONCAT({status}, '') <> {claimed} AND GREATEST({run_at}, COALESCE({lease}, {run_at})) <= {later}""";

    private static final String NEXT = "SELECT {id}, {epoch} FROM {jobs} WHERE %s {id} <> " + FLOOR + " AND " + UNUSED
            + " ORDER BY {id} LIMIT {limit}";

    private static final String LOCK = "SELECT {id}, {epoch} FROM {jobs} WHERE {id} IN (%s) AND {epoch} <= ? AND "
            + UNUSED + " FOR UPDATE SKIP LOCKED";

    private static final String CREATE_FLOOR =
            "INSERT INTO {jobs} ({id}, {status}, {run_at}, {epoch}) VALUES (" + FLOOR + ", {done}, {now}, 0)";

    private static final String RAISE_FLOOR =
            "UPDATE {jobs} SET {epoch} = ? WHERE {id} = " + FLOOR + " AND {epoch} < ?";

    private static final String READ_FLOOR = "SELECT {epoch} FROM {jobs} WHERE {id} = " + FLOOR;

    /** Deletes the names that have been free for this long, in short transactions, and returns their number. */
    public long run(Duration age) throws SQLException {
        long before = -TimeUnit.MICROSECONDS.convert(age);
        long deleted = 0;
        List<ClaimedJob> batch = next(Optional.empty(), before);
        while (!batch.isEmpty()) {
            long floor =
                    raiseFloor(batch.stream().mapToLong(ClaimedJob::epoch).max().orElseThrow());
            deleted += delete(batch, floor, before);
            batch = next(Optional.of(batch.get(batch.size() - 1).job()), before);
        }
        return deleted;
    }

    /** Returns false if the floor exists already. */
    public boolean createFloor(Connection connection) throws SQLException {
        return !Jdbc.exists(connection, sql(READ_FLOOR)) && dialect.insertIfAbsent(connection, sql(CREATE_FLOOR));
    }

    private List<ClaimedJob> next(Optional<JobId> after, long before) throws SQLException {
        return OwnWork.inOwnStatement(
                dataSource,
                connection -> after.isEmpty()
                        ? ClaimedJob.query(connection, sql(NEXT.formatted("")), before)
                        : ClaimedJob.query(
                                connection,
                                sql(NEXT.formatted("{id} > ? AND")),
                                after.get().value(),
                                before));
    }

    /** Returns the floor as the table has it afterwards, so that nothing is deleted above it. */
    private long raiseFloor(long epoch) throws SQLException {
        if (OwnWork.inOwnStatement(dataSource, this::createFloor)) {
            Deadline delay = Deadline.after(FIRST_FLOOR_DELAY);
            while (!delay.hasPassed()) {
                LockSupport.parkNanos(delay.remaining().toNanos());
            }
        }
        return OwnWork.inOwnStatement(
                dataSource,
                connection -> NetworkTimeout.within(connection, TIMEOUT_SECONDS, own -> {
                    Jdbc.update(own, sql(RAISE_FLOOR), epoch, epoch);
                    return Jdbc.numbers(own, sql(READ_FLOOR)).stream()
                            .findFirst()
                            .orElse(-1L);
                }));
    }

    private long delete(List<ClaimedJob> batch, long floor, long before) throws SQLException {
        return OwnWork.inShortTransaction(dataSource, dialect, IDLE_LIMIT, connection -> {
            Object[] parameters =
                    Stream.concat(ids(batch), Stream.of(floor, before)).toArray();
            List<ClaimedJob> locked = ClaimedJob.query(connection, sql(LOCK).formatted(marks(batch)), parameters);
            // One at a time, because MySQL may scan the table for a list, and would then wait for running jobs.
            try (PreparedStatement delete = connection.prepareStatement(sql("DELETE FROM {jobs} WHERE {id} = ?"))) {
                for (ClaimedJob row : locked) {
                    Jdbc.bind(delete, row.job().value());
                    delete.addBatch();
                }
                delete.executeBatch();
            }
            return locked.stream()
                    .filter(row -> !row.job().toString().startsWith(NameRows.RESERVED))
                    .count();
        });
    }

    private static Stream<Object> ids(List<ClaimedJob> rows) {
        return rows.stream().map(row -> row.job().value());
    }

    private static String marks(List<ClaimedJob> rows) {
        return String.join(", ", Collections.nCopies(rows.size(), "?"));
    }

    private String sql(String statement) {
        return dialect.withClock(jobs.sql(statement, BATCH));
    }
}
