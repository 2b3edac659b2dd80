package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Claims jobs on H2.
 *
 * <p>{@code FINAL TABLE} returns the rows after an update (manual, "Data Change Delta Table"). A shared counter is a
 * row, because altering a sequence is DDL and commits.
 *
 * <p>SKIP LOCKED does not work in the subquery of an update, so the due jobs are locked first. Rows are locked as they
 * are read. Without an index on the sort order, a claim therefore briefly locks more rows than it takes, and concurrent
 * claims find fewer.
 */
record H2Claims(Dialect dialect) implements Claims {

    private static final String CLAIM_ONE = """
            SELECT {id}, {epoch}
              FROM FINAL TABLE (
                UPDATE {jobs}
                   SET {status} = {claimed}, {worker} = ?, {epoch} = {epoch} + 1,
                       {lease} = DATEADD(MICROSECOND, ?, CURRENT_TIMESTAMP){start}
                 WHERE {id} = ? AND {status} {unclaimed} AND ({run_at} <= CURRENT_TIMESTAMP {or early}) {terms})
            """;

    private static final String CREATE = """
            SELECT {id}, {epoch}
              FROM FINAL TABLE (
                INSERT INTO {jobs} ({id}, {status}, {run_at}, {epoch}, {worker}, {lease})
                VALUES (?, {claimed}, {now},
                        1 + GREATEST(CAST(? AS BIGINT), COALESCE((SELECT {epoch} FROM {jobs} WHERE {id} = %s FOR UPDATE), 0)),
                        ?, {later}))
            """.formatted(Purge.FLOOR);

    @Override
    public boolean claimsInOneStatement(JobSchema jobs, ClaimRequest request) {
        return !request.mayTakeOver() && jobs.sharedCounter().isEmpty();
    }

    @Override
    public List<ClaimedJob> claim(Connection connection, JobSchema jobs, ClaimRequest request) throws SQLException {
        if (!claimsInOneStatement(jobs, request)) {
            return new LockThenClaim(dialect, jobs, request).run(connection);
        }
        Object job = dialect.bindable(request.job().orElseThrow().value());
        String sql = dialect.withClock(jobs.sql(request.applyTo(CLAIM_ONE)));
        return ClaimedJob.query(
                connection, sql, request.parameters(List.of(request.worker(), request.leaseMicros(), job)));
    }

    @Override
    public long moveSharedCounter(Connection connection, JobSchema jobs, long atLeast) throws SQLException {
        return CounterRow.moveTo(connection, jobs, atLeast);
    }

    @Override
    public List<ClaimedJob> create(Connection connection, JobSchema jobs, ClaimRequest request, long above)
            throws SQLException {
        JobId name = request.job().orElseThrow();
        String sql = dialect.withClock(jobs.sql(CREATE));
        try {
            return new NameRows(dialect, jobs).exists(connection, name)
                    ? List.of()
                    : ClaimedJob.query(connection, sql, name.value(), above, request.worker(), request.leaseMicros());
        } catch (SQLException e) {
            if (dialect.isDuplicateKey(e)) {
                return List.of();
            }
            throw e;
        }
    }
}
