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
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Claims jobs on MariaDB and MySQL.
 *
 * <p>{@code LAST_INSERT_ID(expression)} returns the new epoch with the update count (MariaDB, "LAST_INSERT_ID"), so a
 * claim by id takes one round trip. There is no UPDATE … RETURNING, so claiming several jobs needs SKIP LOCKED in a
 * short transaction. A shared counter is a row, because MySQL has no sequences.
 */
record MariaDbClaims(Dialect dialect) implements Claims {

    /**
     * Claims a pending job by id. The subquery skips the row if it is locked; a plain UPDATE would wait for it even if
     * its condition is false. The id must not be repeated in the outer WHERE clause, or the optimizer reads the row
     * before it runs the subquery.
     */
    private static final String CLAIM_ONE = """
            UPDATE (SELECT {id} AS job FROM {jobs} WHERE {id} = ? LIMIT 1 FOR UPDATE SKIP LOCKED) AS free
              STRAIGHT_JOIN {jobs} AS j ON j.{id} = free.job
               SET j.{status} = {claimed}, j.{worker} = ?, j.{epoch} = LAST_INSERT_ID(j.{epoch} + 1),
                   j.{lease} = {later}{start}
             WHERE j.{status} {unclaimed} AND (j.{run_at} <= {now} {or early}) {terms}
            """;

    private static final String CREATE = """
            INSERT INTO {jobs} ({id}, {status}, {run_at}, {epoch}, {worker}, {lease})
            SELECT ?, {claimed}, {now}, LAST_INSERT_ID(1 + GREATEST(?, COALESCE(MAX(purged.{epoch}), 0))), ?, {later}
              FROM {jobs} AS purged WHERE purged.{id} = %s LOCK IN SHARE MODE
            """.formatted(Purge.FLOOR);

    /**
     * Runs before a claim. At InnoDB's default level, REPEATABLE READ, the claim would also lock the gaps between rows,
     * and so block workers that insert jobs.
     */
    private static final String READ_COMMITTED = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED";

    @Override
    public boolean claimsInOneStatement(JobSchema jobs, ClaimRequest request) {
        return !request.mayTakeOver() && jobs.sharedCounter().isEmpty();
    }

    @Override
    public List<ClaimedJob> claim(Connection connection, JobSchema jobs, ClaimRequest request) throws SQLException {
        if (!claimsInOneStatement(jobs, request)) {
            Jdbc.execute(connection, READ_COMMITTED);
            return new LockThenClaim(dialect, jobs, request).run(connection);
        }
        return claimOne(connection, jobs, request, request.applyTo(CLAIM_ONE), request.parameters(values(request)));
    }

    /** Reads first, because the insert would wait for a paused worker that has locked the row. */
    @Override
    public List<ClaimedJob> create(Connection connection, JobSchema jobs, ClaimRequest request, long above)
            throws SQLException {
        JobId name = request.job().orElseThrow();
        Object[] values = {dialect.bindable(name.value()), above, request.worker(), request.leaseMicros()};
        try {
            return new NameRows(dialect, jobs).exists(connection, name)
                    ? List.of()
                    : claimOne(connection, jobs, request, CREATE, values);
        } catch (SQLException e) {
            if (dialect.isDuplicateKey(e)) {
                return List.of();
            }
            throw e;
        }
    }

    private List<Object> values(ClaimRequest request) {
        return List.of(dialect.bindable(request.job().orElseThrow().value()), request.worker(), request.leaseMicros());
    }

    private List<ClaimedJob> claimOne(
            Connection connection, JobSchema jobs, ClaimRequest request, String claim, Object[] parameters)
            throws SQLException {
        JobId job = request.job().orElseThrow();
        String sql = dialect.withClock(jobs.sql(claim));
        try (PreparedStatement statement = connection.prepareStatement(sql, Statement.RETURN_GENERATED_KEYS)) {
            Jdbc.bind(statement, parameters);
            if (statement.executeUpdate() == 0) {
                return List.of();
            }
            return List.of(
                    new ClaimedJob(job, newEpoch(statement), OptionalLong.empty(), Optional.empty(), Optional.empty()));
        }
    }

    @Override
    public long moveSharedCounter(Connection connection, JobSchema jobs, long atLeast) throws SQLException {
        return CounterRow.moveTo(connection, jobs, atLeast);
    }

    /**
     * Returns the epoch that the claim passed to LAST_INSERT_ID. It normally arrives as a generated key, but not if the
     * table has a trigger (seen on MariaDB 10.11), and is then queried.
     */
    private static long newEpoch(PreparedStatement claim) throws SQLException {
        try (ResultSet keys = claim.getGeneratedKeys()) {
            if (keys.next()) {
                return keys.getLong(1);
            }
        }
        try (Statement query = claim.getConnection().createStatement();
                ResultSet last = query.executeQuery("SELECT LAST_INSERT_ID()")) {
            last.next();
            return last.getLong(1);
        }
    }
}
