package dev.fencing.runtime.internal.operations;

import dev.fencing.runtime.Arbiter;
import dev.fencing.runtime.FencedRows;
import dev.fencing.runtime.JobAccess;
import dev.fencing.runtime.internal.claim.JobStore;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.rows.NamedSql;
import dev.fencing.runtime.internal.rows.TargetRows;
import dev.fencing.runtime.internal.store.Claims;
import dev.fencing.runtime.internal.store.ExpiredClaims;
import dev.fencing.runtime.internal.store.Purge;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Recovers after a restore, a failover to a lagging replica or a manual change of epochs. It moves the claim counter
 * and the stored epochs forward in one transaction, under locks, and supersedes every holder.
 *
 * <p>Workers may hold epochs that the database has lost, so the new epoch is a billion above the greatest one found.
 *
 * <p>For the lease table, start with {@code ofLeases}, which also covers names whose rows were lost. Its fenced
 * transactions are safe without a reset, but tables with the epoch predicate are not.
 */
public final class EpochReset {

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

    private final JobStore store;
    private final List<TargetRows> rows;
    private final long gap;
    private final boolean isLeaseTable;

    private EpochReset(JobStore store, List<TargetRows> rows, long gap, boolean isLeaseTable) {
        this.isLeaseTable = isLeaseTable;
        this.store = store;
        this.rows = rows;
        this.gap = gap;
    }

    /** Creates a reset for this arbiter's counters. */
    public static EpochReset of(Arbiter arbiter) {
        return new EpochReset(JobAccess.store(arbiter), List.of(), DEFAULT_GAP, false);
    }

    /**
     * As {@link #of}, for the table of {@code NamedLeases}. After {@link #runAll}, a name whose whole row was lost also
     * continues above the new epoch.
     */
    public static EpochReset ofLeases(Arbiter arbiter) {
        return new EpochReset(JobAccess.store(arbiter), List.of(), DEFAULT_GAP, true);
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
        return new EpochReset(store, rows, epochs, isLeaseTable);
    }

    /** Returns a copy that also counts the epochs of this table, and with a shared counter resets them. */
    public EpochReset rows(FencedRows added) {
        if (!JobAccess.target(added).lockingRead().names().isEmpty()) {
            throw new IllegalArgumentException("The rows of a reset can have no parameter: " + added);
        }
        List<TargetRows> all = new ArrayList<>(rows);
        all.add(JobAccess.target(added));
        return new EpochReset(store, List.copyOf(all), gap, isLeaseTable);
    }

    /** Resets a shared counter. No job can be claimed meanwhile. */
    private long runShared() throws SQLException {
        JobSchema jobs = store.jobs();
        return OwnWork.inOwnTransaction(store.dataSource(), connection -> {
            long counter = Claims.of(store.dialect()).moveSharedCounter(connection, jobs, 1);
            long claimed =
                    newest(connection, NamedSql.parse(jobs.sql(NEWEST_JOB))).orElse(0L);
            long stored = newestStored(connection);
            long target = addGap(Math.max(counter, Math.max(claimed, stored)));
            Claims.of(store.dialect()).moveSharedCounter(connection, jobs, target);
            Jdbc.update(connection, moveJobs("{status} = {claimed}"), target);
            moveRows(connection, target);
            return target;
        });
    }

    /**
     * Resets all counters of the job table, as needed after a failover. With a shared counter this is
     * {@code runShared}. Otherwise it updates every job. The new epoch is then also greater than those in the fenced
     * rows, but the rows are not changed: a job that is enqueued later starts at epoch 0, and they would refuse it.
     *
     * @return the new epoch; the next claim of any existing job gets a greater one
     */
    public long runAll() throws SQLException {
        JobSchema jobs = store.jobs();
        if (jobs.sharedCounter().isPresent()) {
            return runShared();
        }
        return OwnWork.inOwnTransaction(store.dataSource(), connection -> {
            long claimed =
                    newest(connection, NamedSql.parse(jobs.sql(NEWEST_JOB))).orElse(0L);
            long target = addGap(Math.max(claimed, newestStored(connection)));
            if (isLeaseTable) {
                new Purge(store.dataSource(), store.dialect(), jobs).createFloor(connection);
            }
            Jdbc.update(connection, moveJobs("{epoch} < ?"), target, target);
            return target;
        });
    }

    private String moveJobs(String condition) {
        return store.dialect().withClock(store.jobs().sql(MOVE_JOBS + " WHERE " + condition));
    }

    private long addGap(long epoch) {
        if (epoch > Long.MAX_VALUE - gap) {
            throw new IllegalStateException(
                    "Adding " + gap + " to the stored epoch " + epoch + " would overflow. Correct that row first.");
        }
        return epoch + gap;
    }

    private long newestStored(Connection connection) throws SQLException {
        long newest = 0;
        for (TargetRows moved : rows) {
            newest = Math.max(newest, newest(connection, moved.newest()).orElse(0L));
        }
        return newest;
    }

    /** Returns the greatest epoch in the first column of a query, or empty if there is none. */
    private static Optional<Long> newest(Connection connection, NamedSql query) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query.text())) {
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

    private void moveRows(Connection connection, long target) throws SQLException {
        for (TargetRows moved : rows) {
            NamedSql update = moved.moveForward();
            try (PreparedStatement statement = connection.prepareStatement(update.text())) {
                // The new epoch is the only parameter.
                Jdbc.bind(
                        statement,
                        Collections.nCopies(update.names().size(), target).toArray());
                statement.executeUpdate();
            }
        }
    }
}
