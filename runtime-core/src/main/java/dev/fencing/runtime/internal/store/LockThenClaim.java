package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Claims jobs in a short transaction, for databases that cannot do it in one statement: locks the free rows, gets the
 * epochs and updates the rows. The locks are held until the commit, so no intermediate state is visible.
 */
final class LockThenClaim {

    private static final String LOCK_ONE = """
            SELECT {id}, {epoch}, CASE WHEN {status} = {claimed} THEN {epoch} END
              FROM {jobs}
             WHERE {id} = ? {terms}
               AND ({status} {unclaimed} AND ({run_at} <= {now} {or early}) OR {status} = {claimed} AND {lease} < {now})
               FOR UPDATE SKIP LOCKED
            """;

    private static final String LOCK_EXPIRED = """
            SELECT {id}, {epoch}, CASE WHEN {status} = {claimed} THEN {epoch} END
              FROM {jobs}
             WHERE {status} = {claimed} AND {lease} < {now}
             ORDER BY {lease}
             LIMIT {limit}
               FOR UPDATE SKIP LOCKED
            """;

    private static final String LOCK_DUE = """
            SELECT {id}, {epoch}, CASE WHEN {status} = {claimed} THEN {epoch} END
              FROM {jobs}
             WHERE {status} = {pending} AND {run_at} <= {now}
             ORDER BY {run_at}
             LIMIT {limit}
               FOR UPDATE SKIP LOCKED
            """;

    private static final String CLAIM_WITH_JOB_COUNTER = """
            UPDATE {jobs}
               SET {status} = {claimed}, {worker} = ?, {epoch} = {epoch} + 1, {lease} = {later}{start}
             WHERE {id} IN (%s)
            """;

    private static final String CLAIM_WITH_SHARED_COUNTER = """
            UPDATE {jobs}
               SET {status} = {claimed}, {worker} = ?, {lease} = {later}, {epoch} = ?{start}
             WHERE {id} = ?
            """;

    private final Dialect dialect;
    private final JobSchema jobs;
    private final ClaimRequest request;

    LockThenClaim(Dialect dialect, JobSchema jobs, ClaimRequest request) {
        this.dialect = dialect;
        this.jobs = jobs;
        this.request = request;
    }

    /** Claims the jobs in the connection's transaction, which must contain no other work. */
    List<ClaimedJob> run(Connection connection) throws SQLException {
        List<ClaimedJob> locked = lock(connection);
        if (locked.isEmpty()) {
            return List.of();
        }
        return jobs.sharedCounter().isPresent()
                ? claimWithSharedCounter(connection, locked)
                : claimWithJobCounter(connection, locked);
    }

    private List<ClaimedJob> lock(Connection connection) throws SQLException {
        if (request.job().isPresent()) {
            return ClaimedJob.query(
                    connection,
                    sql(LOCK_ONE, 1),
                    request.parameters(
                            List.of(dialect.bindable(request.job().get().value()))));
        }
        List<ClaimedJob> locked = new ArrayList<>(ClaimedJob.query(connection, sql(LOCK_EXPIRED, request.limit())));
        int left = request.limit() - locked.size();
        if (left > 0) {
            locked.addAll(ClaimedJob.query(connection, sql(LOCK_DUE, left)));
        }
        return locked;
    }

    private List<ClaimedJob> claimWithJobCounter(Connection connection, List<ClaimedJob> locked) throws SQLException {
        String ids = locked.stream().map(row -> "?").collect(Collectors.joining(", "));
        List<Object> parameters = new ArrayList<>(List.of(request.worker(), request.leaseMicros()));
        locked.forEach(row -> parameters.add(dialect.bindable(row.job().value())));
        requireAll(
                locked.size(),
                Jdbc.update(connection, sql(CLAIM_WITH_JOB_COUNTER, 0).formatted(ids), parameters.toArray()));
        return locked.stream().map(row -> row.withEpoch(row.epoch() + 1)).toList();
    }

    private List<ClaimedJob> claimWithSharedCounter(Connection connection, List<ClaimedJob> locked)
            throws SQLException {
        long stored = locked.stream().mapToLong(ClaimedJob::epoch).max().orElseThrow();
        if (request.isNamedLease()) {
            stored = Math.max(
                    stored,
                    Jdbc.numbers(connection, jobs.sql(CounterRow.NEWEST_NAME))
                            .iterator()
                            .next());
        }
        long epoch = CounterRow.reserve(connection, jobs, stored, locked.size()) - locked.size();
        List<ClaimedJob> claimed = new ArrayList<>();
        for (ClaimedJob row : locked) {
            epoch++;
            if (row.epoch() >= epoch) {
                throw CounterRow.isBehind(
                        jobs,
                        new SQLException(
                                "job " + row.job().printable() + " received epoch " + epoch + " after " + row.epoch()));
            }
            Object job = dialect.bindable(row.job().value());
            long rows = Jdbc.update(
                    connection, sql(CLAIM_WITH_SHARED_COUNTER, 0), request.worker(), request.leaseMicros(), epoch, job);
            requireAll(1, rows);
            claimed.add(row.withEpoch(epoch));
        }
        return claimed;
    }

    private static void requireAll(long locked, long updated) throws SQLException {
        if (locked != updated) {
            throw new SQLException("Only " + updated + " of " + locked
                    + " locked jobs were claimed. Check for a trigger that discards updates.");
        }
    }

    private String sql(String statement, int limit) {
        return dialect.withClock(jobs.sql(request.applyTo(statement), limit));
    }
}
