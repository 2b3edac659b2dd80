package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/**
 * H2, from version 2.2.
 *
 * <p>{@code FINAL TABLE} returns the rows after an update (manual, "Data Change Delta Table"). The clock does not
 * advance within a transaction ("CURRENT_TIMESTAMP"); claims and renewals see the right time because each runs in a new
 * transaction. A shared counter is a row, because altering a sequence is DDL and commits.
 *
 * <p>SKIP LOCKED does not work in the subquery of an update, so the due jobs are locked first. Rows are locked as they
 * are read. Without an index on the sort order, a claim therefore briefly locks more rows than it takes, and concurrent
 * claims find fewer.
 */
final class H2 implements Dialect, Sessions {

    private static final String CLAIM_ONE = """
            SELECT {id}, {epoch}
              FROM FINAL TABLE (
                UPDATE {jobs}
                   SET {status} = {claimed}, {worker} = ?, {epoch} = {epoch} + 1,
                       {lease} = DATEADD(MICROSECOND, ?, CURRENT_TIMESTAMP){start}
                 WHERE {id} = ? AND {status} {unclaimed} AND {run_at} <= CURRENT_TIMESTAMP)
            """;

    @Override
    public String now() {
        return "CURRENT_TIMESTAMP";
    }

    @Override
    public String after(String time) {
        return "DATEADD(MICROSECOND, ?, " + time + ")";
    }

    @Override
    public String scanTime() {
        return now();
    }

    @Override
    public String shareLock() {
        return "FOR UPDATE";
    }

    @Override
    public boolean hasSharedRowLocks() {
        return false;
    }

    @Override
    public boolean refusesWrites(Connection connection, boolean mayBeReadOnly) {
        return false;
    }

    @Override
    public boolean claimsInOneStatement(JobTable jobs, ClaimRequest request) {
        return !request.mayTakeOver() && jobs.sharedCounter().isEmpty();
    }

    @Override
    public List<ClaimedJob> claim(Connection connection, JobTable jobs, ClaimRequest request) throws SQLException {
        if (!claimsInOneStatement(jobs, request)) {
            return new LockThenClaim(this, jobs, request).run(connection);
        }
        Object job = bindable(request.job().orElseThrow().value());
        String sql = withClock(jobs.sql(request.applyTo(CLAIM_ONE)));
        return Jdbc.claimed(connection, sql, request.worker(), request.leaseMicros(), job);
    }

    @Override
    public boolean upsertCountsUnchangedRows() {
        return false;
    }

    @Override
    public boolean mayCountChangedRows() {
        return false;
    }

    @Override
    public String insertIfAbsent(String insert) {
        return insert;
    }

    @Override
    public boolean isDuplicateKey(SQLException failure) {
        return failure.getErrorCode() == 23505;
    }

    @Override
    public Object bindable(Object value) {
        return value instanceof Instant instant ? instant.atOffset(ZoneOffset.UTC) : value;
    }

    @Override
    public String createTemporaryTable() {
        return "CREATE LOCAL TEMPORARY TABLE fencing_probe (id INT PRIMARY KEY, n INT)";
    }

    @Override
    public Optional<String> swallowingTriggers() {
        return Optional.of("""
                SELECT trigger_name
                  FROM information_schema.triggers
                 WHERE LOWER(event_object_table) = LOWER(REGEXP_REPLACE(?, '^.*[.]', ''))
                   AND action_timing = 'INSTEAD OF'
                """);
    }

    @Override
    public String mergingCollation() {
        return """
                SELECT data_type
                  FROM information_schema.columns
                 WHERE LOWER(table_name) = LOWER(REGEXP_REPLACE(?, '^.*[.]', ''))
                   AND LOWER(column_name) = LOWER(?) AND data_type = 'VARCHAR_IGNORECASE'
                """;
    }

    @Override
    public String counterColumn() {
        return "epoch";
    }

    @Override
    public Optional<String> unorderedCounter() {
        return Optional.empty();
    }

    @Override
    public Optional<String> forgetfulCommits() {
        return Optional.empty();
    }

    @Override
    public long moveSharedCounter(Connection connection, JobTable jobs, long atLeast) throws SQLException {
        return CounterRow.moveTo(connection, jobs, atLeast);
    }

    @Override
    public String presentEpoch() {
        return "SET @fencing_epoch = ?";
    }

    @Override
    public String withdrawEpoch() {
        return "SET @fencing_epoch = NULL";
    }

    @Override
    public boolean hasOpenTransaction(Connection connection) throws SQLException {
        return Jdbc.exists(
                connection,
                "SELECT 1 FROM INFORMATION_SCHEMA.SESSIONS WHERE SESSION_ID = SESSION_ID() AND CONTAINS_UNCOMMITTED");
    }

    @Override
    public Sessions sessions() {
        return this;
    }

    /**
     * Only presents the epoch to guards. H2 has no advisory locks with which to mark the session, and its
     * {@code LOCK_TIMEOUT} already limits every lock wait.
     */
    @Override
    public Marked mark(Connection connection, ClaimMark claim, int lockWaitSeconds) throws SQLException {
        Jdbc.update(connection, presentEpoch(), claim.epoch());
        return mayBeStale -> Jdbc.execute(connection, withdrawEpoch());
    }

    @Override
    public boolean failsOnChangedRows(Connection connection, Marked transaction) throws SQLException {
        return connection.getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED;
    }

    /** Returns all other sessions with uncommitted changes. H2 shows other sessions only to an administrator. */
    @Override
    public List<Long> blockingSessions(Connection connection, ClaimMark claim) throws SQLException {
        return Jdbc.numbers(
                connection,
                "SELECT SESSION_ID FROM INFORMATION_SCHEMA.SESSIONS WHERE SESSION_ID <> SESSION_ID() AND CONTAINS_UNCOMMITTED");
    }
}
