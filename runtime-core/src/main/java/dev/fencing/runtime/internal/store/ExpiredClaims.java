package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The statements that find, rescue and revoke expired claims. Only a revocation may wait for a lock. */
public record ExpiredClaims(Dialect dialect, JobSchema jobs) {

    private static final String CLAIMED = """
            SELECT {id}, {epoch}, CASE WHEN {lease} < {now} THEN 1 ELSE 0 END, CONCAT({lease}, ''), {worker}
              FROM {jobs}
             WHERE {status} = {claimed} {only expired}
             ORDER BY {lease} DESC
            """;

    private static final String OLDEST = """
            SELECT {id}, {epoch} FROM {jobs} WHERE {status} = {claimed} AND {lease} < {now}
             ORDER BY {lease} LIMIT {limit}
            """;

    /**
     * Selects a job's epoch if the job is due or its lease has expired. CONCAT keeps the planner from choosing the
     * index on the status instead of the primary key; {@link JobStatements} explains why.
     */
    private static final String CLAIMABLE = """
            SELECT {epoch}, CASE WHEN {status} = {claimed} THEN 1 ELSE 0 END FROM {jobs}
             WHERE {id} = ?
               AND (CONCAT({status}, '') = {pending} AND {run_at} <= {now}
                    OR CONCAT({status}, '') = {claimed} AND {lease} < {now})
            """;

    /** The row stays claimed and expired, like that of a dead worker, so its run is resumed or reported as usual. */
    private static final String REVOKE = """
            UPDATE {jobs} SET {worker} = REPLACE({worker}, ?, '')
             WHERE {id} = ? AND {worker} LIKE ? AND CONCAT({status}, '') = {claimed} AND {lease} < {later}
            """;

    /** Whether the due time is the record of a takeover, all of which lie before this date. */
    public static final String HAS_RECORD = "{run_at} < TIMESTAMP '2020-01-01 00:00:00'";

    static final Instant RECORD_END = Instant.parse("2020-01-01T00:00:00Z");

    private static final Instant RECORD_START = Instant.parse("2000-01-01T00:00:00Z");
    private static final long RECORD_SECONDS = 600_000_000;

    public List<ClaimMark> oldest(Connection connection, int limit) throws SQLException {
        return select(connection, limit, "");
    }

    /**
     * A claim in the job table.
     *
     * @param expiry the end of its lease as text, which changes with each renewal
     */
    public record Held(ClaimMark claim, boolean isExpired, String expiry, Optional<Ticket> ticket) {}

    /** Returns the claims in the table, the latest expiry first. With the table's index it reads no finished job. */
    public List<Held> held(Connection connection, boolean isOnlyExpired) throws SQLException {
        String sql = CLAIMED.replace("{only expired}", isOnlyExpired ? "AND {lease} < {now}" : "");
        List<Held> held = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(dialect.withClock(jobs.sql(sql)));
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                ClaimMark claim = new ClaimMark(jobs, new JobId(rows.getObject(1)), rows.getLong(2));
                WorkerColumn worker = WorkerColumn.parse(String.valueOf(rows.getString(5)));
                held.add(new Held(claim, rows.getInt(3) == 1, String.valueOf(rows.getString(4)), worker.ticket()));
            }
        }
        return held;
    }

    /** Whether a claim whose row shows an expired lease has been renewed beside that row. */
    public boolean isRenewedAside(Connection connection, ClaimMark claim) throws SQLException {
        return new SideRenewals(dialect).isValid(connection, claim);
    }

    /** Returns the job's last claim if the job is due or its lease has expired. */
    public Optional<ClaimMark> claimable(Connection connection, JobId job) throws SQLException {
        List<Long> epoch =
                Jdbc.numbers(connection, dialect.withClock(jobs.sql(CLAIMABLE)), dialect.bindable(job.value()));
        if (epoch.isEmpty()) {
            return Optional.empty();
        }
        ClaimMark claim = new ClaimMark(jobs, job, epoch.get(0));
        return epoch.get(1) == 1 && isRenewedAside(connection, claim) ? Optional.empty() : Optional.of(claim);
    }

    /** Whether the job could be claimed if another session had not locked its row. Requires auto-commit mode. */
    public boolean isBlocked(Connection connection, ClaimMark claim) throws SQLException {
        String probe = jobs.sql("SELECT 1 FROM {jobs} WHERE {id} = ? ") + dialect.tryUpdateLock();
        return !Jdbc.exists(connection, probe, id(claim))
                && claimable(connection, claim.job()).equals(Optional.of(claim));
    }

    /** Removes a claim's ticket if its lease has been expired for this long. Waits for the row for up to a second. */
    public boolean revoke(Connection connection, ClaimMark claim, Ticket ticket, Duration expiredFor)
            throws SQLException {
        if (new SideRenewals(dialect).wasValid(connection, claim, expiredFor)) {
            return false;
        }
        Object[] values = {
            ticket.text(), id(claim), "%" + ticket.text() + "%", -TimeUnit.MICROSECONDS.convert(expiredFor)
        };
        return Jdbc.updateWithin(connection, 1, dialect.withClock(jobs.sql(REVOKE)), values) == 1;
    }

    /** Locks the rows of expired claims, except those that are locked already. Requires a transaction. */
    public List<ClaimMark> lockOldest(Connection connection, int limit) throws SQLException {
        return select(connection, limit, dialect.tryUpdateLock());
    }

    /** Makes the job of a claim from {@link #lockOldest} pending. */
    public boolean rescue(Connection connection, ClaimMark claim) throws SQLException {
        return Jdbc.update(connection, jobs.sql(JobStatements.RELEASE), id(claim), claim.epoch()) == 1;
    }

    /**
     * Records that a named lease was taken over, so that its old holder can later find out that its own commit did not
     * happen. A newer epoch alone does not show that, since the name is also acquired again after a normal run. The
     * record is a due time in the past, hashed from the old epoch, because later claims overwrite every other column.
     */
    public void recordTakeover(Connection connection, ClaimMark claim) throws SQLException {
        String sql = dialect.withClock(jobs.sql("UPDATE {jobs} SET {run_at} = {time} WHERE {id} = ?"));
        Jdbc.update(connection, sql, record(claim), id(claim));
    }

    public boolean isTakeoverRecorded(Connection connection, ClaimMark claim) throws SQLException {
        String sql = dialect.withClock(jobs.sql("SELECT 1 FROM {jobs} WHERE {run_at} = {time} AND {id} = ?"));
        return Jdbc.exists(connection, sql, record(claim), id(claim));
    }

    public static Instant recordedTime(ClaimMark claim) {
        return RECORD_START.plusSeconds(Math.floorMod(claim.key("takeover " + claim.epoch()), RECORD_SECONDS));
    }

    private Object record(ClaimMark claim) {
        return dialect.bindable(recordedTime(claim));
    }

    private List<ClaimMark> select(Connection connection, int limit, String lock) throws SQLException {
        String sql = dialect.withClock(jobs.sql(OLDEST, limit)) + lock;
        return ClaimedJob.query(connection, sql).stream()
                .map(row -> new ClaimMark(jobs, row.job(), row.epoch()))
                .toList();
    }

    private Object id(ClaimMark claim) {
        return dialect.bindable(claim.job().value());
    }
}
