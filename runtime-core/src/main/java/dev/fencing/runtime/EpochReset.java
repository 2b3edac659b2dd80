package dev.fencing.runtime;

import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.rows.NamedSql;
import dev.fencing.runtime.internal.store.Claims;
import dev.fencing.runtime.internal.store.ExpiredClaims;
import dev.fencing.runtime.internal.store.Purge;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Recovers after a restore, a failover to a lagging replica or a manual change of epochs. It moves the claim counter
 * and the stored epochs forward in one transaction, under locks, and supersedes every holder.
 *
 * <p>Workers may hold epochs that the database has lost, so the new epoch is a billion above the greatest one found.
 *
 * <pre>{@code
 * EpochReset.of(arbiter)
 *         .rows(FencedRows.of("report_line").where("job_id = :job"))
 *         .run(JobId.of(42));
 * }</pre>
 *
 * <p>For the lease table, start with {@code ofLeases}, which also covers names whose rows were lost. Its fenced
 * transactions are safe without a reset, but tables with the epoch predicate are not.
 */
@CheckReturnValue
public final class EpochReset {

    private static final String LOCK_JOB = "SELECT {epoch} FROM {jobs} WHERE {id} = ? FOR UPDATE";

    /**
     * A pause and a failed run keep a time in the lease column. A claimed row gets the end of its run there if its due
     * time does not show the start, as during a minimum interval or after a takeover.
     */
    private static final String MOVE_JOBS = """
            UPDATE {jobs}
               SET {epoch} = ?,
                   {lease} = CASE WHEN {status} <> {claimed} THEN {lease} WHEN {run_at} > {now} OR %s THEN {now} END,
                   {status} = CASE WHEN {status} = {claimed} THEN {pending} ELSE {status} END
            """.formatted(ExpiredClaims.HAS_RECORD);

    private static final String NEWEST_JOB = "SELECT MAX({epoch}) FROM {jobs}";

    /**
     * How far a reset moves the epoch by default. It is far more than the claims that a lagging replica can have
     * missed, but small enough for one reset to fit a 32-bit column.
     */
    private static final long DEFAULT_GAP = 1_000_000_000L;

    private final Arbiter arbiter;
    private final List<FencedRows> rows;
    private final long gap;
    private final boolean isLeaseTable;

    private EpochReset(Arbiter arbiter, List<FencedRows> rows, long gap, boolean isLeaseTable) {
        this.isLeaseTable = isLeaseTable;
        this.arbiter = arbiter;
        this.rows = rows;
        this.gap = gap;
    }

    /** Creates a reset for this arbiter's counters. */
    public static EpochReset of(Arbiter arbiter) {
        return new EpochReset(arbiter, List.of(), DEFAULT_GAP, false);
    }

    /**
     * As {@link #of}, for the table of {@link NamedLeases}. After {@link #runAll}, a name whose whole row was lost also
     * continues above the new epoch.
     */
    public static EpochReset ofLeases(Arbiter arbiter) {
        return new EpochReset(arbiter, List.of(), DEFAULT_GAP, true);
    }

    /**
     * Returns a copy that adds this number, instead of a billion, to the greatest epoch found.
     *
     * @param epochs more than the counter can have advanced in the transactions that were lost, including earlier
     *     resets; at least 1
     */
    public EpochReset gap(long epochs) {
        if (epochs < 1) {
            throw new IllegalArgumentException("The gap must be at least 1, not " + epochs + ".");
        }
        return new EpochReset(arbiter, rows, epochs, isLeaseTable);
    }

    /**
     * Returns a copy that also resets these rows, or the whole table if they have no condition.
     *
     * @throws IllegalArgumentException if the condition has a parameter other than {@code :job}
     */
    public EpochReset rows(FencedRows added) {
        for (String name : added.target().lockingRead().names()) {
            if (!name.equals(NamedSql.JOB)) {
                throw new IllegalArgumentException("The only parameter allowed in a reset is :job: " + added);
            }
        }
        List<FencedRows> all = new ArrayList<>(rows);
        all.add(added);
        return new EpochReset(arbiter, List.copyOf(all), gap, isLeaseTable);
    }

    /**
     * Resets the counter of one job.
     *
     * @return the new epoch of the counter and the rows; the next claim gets a greater one
     * @throws IllegalArgumentException if the jobs share a counter, or the job does not exist
     * @throws IllegalStateException if a stored epoch is too large to add the gap
     */
    public long run(JobId job) throws SQLException {
        JobSchema jobs = arbiter.schema();
        if (jobs.sharedCounter().isPresent()) {
            throw new IllegalArgumentException("The jobs in " + jobs + " share a counter. Use runShared().");
        }
        Object id = arbiter.dialect().bindable(job.value());
        return OwnWork.inOwnTransaction(arbiter.dataSource(), connection -> {
            long counter = newest(connection, NamedSql.parse(jobs.sql(LOCK_JOB).replace("?", ":job")), Optional.of(id))
                    .orElseThrow(() -> new IllegalArgumentException("There is no job " + job + " in " + jobs + "."));
            long target = addGap(Math.max(counter, newestStored(connection, Optional.of(id))));
            Jdbc.update(connection, moveJobs("{id} = ?"), target, id);
            moveRows(connection, Optional.of(id), target);
            return target;
        });
    }

    /**
     * Resets a shared counter. No job can be claimed meanwhile.
     *
     * @return the new epoch of the counter and the rows; the next claim gets a greater one
     * @throws IllegalArgumentException if the jobs have per-job counters
     * @throws IllegalStateException if a stored epoch is too large to add the gap
     */
    public long runShared() throws SQLException {
        JobSchema jobs = arbiter.schema();
        if (jobs.sharedCounter().isEmpty()) {
            throw new IllegalArgumentException("The jobs in " + jobs + " have per-job counters. Use run(job).");
        }
        return OwnWork.inOwnTransaction(arbiter.dataSource(), connection -> {
            long counter = Claims.of(arbiter.dialect()).moveSharedCounter(connection, jobs, 1);
            long claimed = newest(connection, NamedSql.parse(jobs.sql(NEWEST_JOB)), Optional.empty())
                    .orElse(0L);
            long stored = newestStored(connection, Optional.empty());
            long target = addGap(Math.max(counter, Math.max(claimed, stored)));
            Claims.of(arbiter.dialect()).moveSharedCounter(connection, jobs, target);
            Jdbc.update(connection, moveJobs("{status} = {claimed}"), target);
            moveRows(connection, Optional.empty(), target);
            return target;
        });
    }

    /**
     * Resets all counters of the job table, as needed after a failover. With a shared counter this is
     * {@link #runShared()}. Otherwise it updates every job. The new epoch is then also greater than those in the fenced
     * rows, but the rows are not changed: a job that is enqueued later starts at epoch 0, and they would refuse it.
     *
     * @return the new epoch; the next claim of any existing job gets a greater one
     */
    public long runAll() throws SQLException {
        JobSchema jobs = arbiter.schema();
        if (jobs.sharedCounter().isPresent()) {
            return runShared();
        }
        return OwnWork.inOwnTransaction(arbiter.dataSource(), connection -> {
            long claimed = newest(connection, NamedSql.parse(jobs.sql(NEWEST_JOB)), Optional.empty())
                    .orElse(0L);
            long target = addGap(Math.max(claimed, newestStored(connection, Optional.empty())));
            if (isLeaseTable) {
                new Purge(arbiter.dataSource(), arbiter.dialect(), jobs).createFloor(connection);
            }
            Jdbc.update(connection, moveJobs("{epoch} < ?"), target, target);
            return target;
        });
    }

    private String moveJobs(String condition) {
        return arbiter.dialect().withClock(arbiter.schema().sql(MOVE_JOBS + " WHERE " + condition));
    }

    private long addGap(long epoch) {
        if (epoch > Long.MAX_VALUE - gap) {
            throw new IllegalStateException(
                    "Adding " + gap + " to the stored epoch " + epoch + " would overflow. Correct that row first.");
        }
        return epoch + gap;
    }

    private long newestStored(Connection connection, Optional<Object> job) throws SQLException {
        long newest = 0;
        for (FencedRows moved : rows) {
            newest = Math.max(
                    newest, newest(connection, moved.target().newest(), job).orElse(0L));
        }
        return newest;
    }

    /** Returns the greatest epoch in the first column of a query, or empty if there is none. */
    private static Optional<Long> newest(Connection connection, NamedSql query, Optional<Object> job)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query.text())) {
            bind(statement, query, job, Optional.empty());
            try (ResultSet found = statement.executeQuery()) {
                Optional<Long> newest = Optional.empty();
                while (found.next()) {
                    long epoch = found.getLong(1);
                    newest = Optional.of(Math.max(epoch, newest.orElse(epoch)));
                }
                return newest;
            }
        }
    }

    private void moveRows(Connection connection, Optional<Object> job, long target) throws SQLException {
        for (FencedRows moved : rows) {
            NamedSql update = moved.target().moveForward();
            try (PreparedStatement statement = connection.prepareStatement(update.text())) {
                bind(statement, update, job, Optional.of(target));
                statement.executeUpdate();
            }
        }
    }

    private static void bind(PreparedStatement statement, NamedSql sql, Optional<Object> job, Optional<Long> epoch)
            throws SQLException {
        int index = 1;
        for (String name : sql.names()) {
            Optional<?> value = name.equals(NamedSql.EPOCH) ? epoch : job;
            statement.setObject(
                    index++,
                    value.orElseThrow(() ->
                            new IllegalArgumentException("Rows selected by :job belong to one job. Use run(job).")));
        }
    }
}
