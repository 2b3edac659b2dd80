package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Claims jobs on PostgreSQL.
 *
 * <p>A locking subquery with a LIMIT may be evaluated again and lock more rows than its limit, so the rows are selected
 * in a materialized CTE (manual, 7.8.3 "Common Table Expression Materialization").
 */
record PostgreSqlClaims(Dialect dialect) implements Claims {

    /**
     * Claims one job by id. CONCAT makes the planner use the primary key; {@link JobStatements} explains why. A shared
     * counter's next value is taken only after the row is locked. Otherwise a concurrent claim could store a greater
     * epoch first.
     */
    private static final String CLAIM_ONE = """
            WITH free AS MATERIALIZED (
                SELECT {id} AS job, CASE WHEN {status} = {claimed} THEN {epoch} END AS replaced
                  FROM {jobs}
                 WHERE {id} = ? {terms}
                   AND (CONCAT({status}, '') {unclaimed} AND ({run_at} <= clock_timestamp() {or early})
                        OR CONCAT({status}, '') = {claimed} AND {lease} < clock_timestamp() AND {may take over})
                   FOR NO KEY UPDATE SKIP LOCKED
            )
            UPDATE {jobs} AS j
               SET {status} = {claimed}, {worker} = ?, {epoch} = {next epoch},
                   {lease} = clock_timestamp() + ? * INTERVAL '1 microsecond'{start}
              FROM free
             WHERE j.{id} = free.job
            RETURNING j.{id}, j.{epoch}, free.replaced, CAST(NULL AS timestamptz), current_schema()
            """;

    private static final String CREATE = """
            INSERT INTO {jobs} ({id}, {status}, {run_at}, {epoch}, {worker}, {lease})
            SELECT ?, {claimed}, clock_timestamp(),
                   1 + GREATEST(?, COALESCE((SELECT {epoch} FROM {jobs} WHERE {id} = %s FOR SHARE), 0)),
                   ?, clock_timestamp() + ? * INTERVAL '1 microsecond'
             WHERE NOT EXISTS (SELECT FROM {jobs} WHERE {id} = ?)
                ON CONFLICT DO NOTHING
            RETURNING {id}, {epoch}, CAST(NULL AS bigint), CAST(NULL AS timestamptz), current_schema()
            """.formatted(Purge.FLOOR);

    private static final String CLAIM_DUE = """
            WITH lapsed AS MATERIALIZED (
                SELECT {id} AS job, {epoch} AS replaced
                  FROM {jobs}
                 WHERE {status} = {claimed} AND {lease} < (SELECT clock_timestamp())
                 ORDER BY {lease}
                 LIMIT {limit}
                   FOR NO KEY UPDATE SKIP LOCKED
            ), due AS MATERIALIZED (
                SELECT {id} AS job
                  FROM {jobs}
                 WHERE {status} = {pending} AND {run_at} <= (SELECT clock_timestamp())
                 ORDER BY {run_at}
                 LIMIT {limit}
                   FOR UPDATE SKIP LOCKED
            ), free AS MATERIALIZED (
                SELECT job, replaced FROM lapsed
                 UNION ALL
                SELECT job, NULL FROM due
                 LIMIT {limit}
            )
            UPDATE {jobs} AS j
               SET {status} = {claimed}, {worker} = ?, {epoch} = {next epoch},
                   {lease} = clock_timestamp() + ? * INTERVAL '1 microsecond'
              FROM free
             WHERE j.{id} = free.job
            RETURNING j.{id}, j.{epoch}, free.replaced, j.{run_at}, current_schema()
            """;

    /**
     * Claims pending jobs that are due at or after the {@link ClaimScanCursor}, which skips the dead index entries
     * before it. In a busy queue this usually finds enough jobs.
     */
    private static final String CLAIM_FROM_CURSOR = """
            WITH free AS MATERIALIZED (
                SELECT {id} AS job, CAST(NULL AS bigint) AS replaced
                  FROM {jobs}
                 WHERE {status} = {pending} AND {run_at} BETWEEN ? AND (SELECT clock_timestamp())
                 ORDER BY {run_at}
                 LIMIT {limit}
                   FOR UPDATE SKIP LOCKED
            )
            UPDATE {jobs} AS j
               SET {status} = {claimed}, {worker} = ?, {epoch} = {next epoch},
                   {lease} = clock_timestamp() + ? * INTERVAL '1 microsecond'
              FROM free
             WHERE j.{id} = free.job
            RETURNING j.{id}, j.{epoch}, free.replaced, j.{run_at}, current_schema()
            """;

    private static final String NEXT_PER_JOB = "j.{epoch} + 1";

    /**
     * The new epoch from a shared sequence. One that is behind catches up by drawing values, because setval could undo
     * a concurrent draw. The claim must fail if the result is still not greater than the job's epoch. An invalid cast
     * raises the error. Its text includes the row's epoch, so that the planner cannot evaluate it in advance.
     */
    private static final String NEXT_SHARED = """
            (SELECT CASE WHEN GREATEST(drawn, caught_up) > j.{epoch} THEN GREATEST(drawn, caught_up)
                         ELSE CAST('{behind} ' || j.{epoch} AS bigint) END
               FROM (SELECT nextval('{counter}') AS drawn, GREATEST(j.{epoch}, (%s)) AS newest) AS draw,
                    LATERAL (SELECT max(nextval('{counter}')) AS caught_up
                               FROM generate_series(drawn, CASE WHEN newest - drawn < %s THEN newest END)) AS more)""";

    private static final String NEXT_OF_JOB = NEXT_SHARED.formatted("0", CounterRow.MAX_CATCH_UP);

    /** At SERIALIZABLE, reading the other names would make their claims conflict. */
    private static final String NEXT_OF_NAME = NEXT_SHARED.formatted(
            CounterRow.NEWEST_NAME + " WHERE current_setting('transaction_isolation') <> 'serializable'",
            CounterRow.MAX_CATCH_UP);

    private static final String BEHIND = "the counter has fallen behind epoch";

    @Override
    public boolean claimsInOneStatement(JobSchema jobs, ClaimRequest request) {
        return true;
    }

    @Override
    public List<ClaimedJob> claim(Connection connection, JobSchema jobs, ClaimRequest request) throws SQLException {
        String nextShared = request.isNamedLease() ? NEXT_OF_NAME : NEXT_OF_JOB;
        String nextEpoch = jobs.sharedCounter().isPresent() ? nextShared : NEXT_PER_JOB;
        try {
            return request.job().isEmpty()
                    ? claimDue(connection, jobs, request, nextEpoch)
                    : ClaimedJob.query(
                            connection,
                            dialect.withClock(jobs.sql(withNextEpoch(claimOne(request), nextEpoch))),
                            request.parameters(
                                    List.of(dialect.bindable(request.job().get().value())),
                                    request.worker(),
                                    request.leaseMicros()));
        } catch (SQLException e) {
            boolean isCounterBehind = e.getMessage() != null && e.getMessage().contains(BEHIND);
            throw isCounterBehind ? CounterRow.isBehind(jobs, e) : e;
        }
    }

    /**
     * Blocks all claims before it moves the sequence. The table lock blocks this job table's claims, which begin by
     * locking a row (manual, 13.3.1). Another job table may use the same sequence, so an ALTER SEQUENCE that changes
     * nothing also blocks nextval until the transaction ends; setval alone would not.
     */
    @Override
    public long moveSharedCounter(Connection connection, JobSchema jobs, long atLeast) throws SQLException {
        Jdbc.execute(connection, jobs.sql("LOCK TABLE {jobs} IN EXCLUSIVE MODE"));
        Jdbc.execute(connection, jobs.sql("ALTER SEQUENCE {counter} NO CYCLE"));
        String sql = jobs.sql("SELECT setval('{counter}', GREATEST(?, (SELECT last_value FROM {counter})))");
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setLong(1, atLeast);
            try (ResultSet rows = statement.executeQuery()) {
                rows.next();
                return rows.getLong(1);
            }
        }
    }

    @Override
    public List<ClaimedJob> create(Connection connection, JobSchema jobs, ClaimRequest request, long above)
            throws SQLException {
        Object name = request.job().orElseThrow().value();
        return ClaimedJob.query(
                connection, jobs.sql(CREATE), name, above, request.worker(), request.leaseMicros(), name);
    }

    /** A name is not taken over at the first attempt, because it may have {@link SideRenewals}. */
    private static String claimOne(ClaimRequest request) {
        boolean mayTakeOver = request.mayTakeOver() || !request.isNamedLease();
        return request.applyTo(CLAIM_ONE).replace("{may take over}", Boolean.toString(mayTakeOver));
    }

    private static String withNextEpoch(String statement, String nextEpoch) {
        return statement.replace("{next epoch}", nextEpoch).replace("{behind}", BEHIND);
    }

    private List<ClaimedJob> claimDue(Connection connection, JobSchema jobs, ClaimRequest request, String nextEpoch)
            throws SQLException {
        String statement = request.scanStart().isPresent() ? CLAIM_FROM_CURSOR : CLAIM_DUE;
        List<Object> parameters = new ArrayList<>();
        request.scanStart().map(dialect::bindable).ifPresent(parameters::add);
        parameters.addAll(List.of(request.worker(), request.leaseMicros()));
        String sql = jobs.sql(withNextEpoch(statement, nextEpoch), request.limit());
        return ClaimedJob.query(connection, sql, parameters.toArray());
    }
}
