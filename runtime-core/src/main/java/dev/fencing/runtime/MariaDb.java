package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * MariaDB, from version 10.6, and MySQL, from version 8.0.
 *
 * <p>{@code CURRENT_TIMESTAMP(6)} is the time at which the statement began (MariaDB, "NOW"). {@code SYSDATE} is more
 * recent, but cannot bound an index scan. {@code LAST_INSERT_ID(expression)} returns the new epoch with the update
 * count ("LAST_INSERT_ID"), so a claim by id takes one round trip. There is no UPDATE … RETURNING, so claiming several
 * jobs needs SKIP LOCKED in a short transaction. A shared counter is a row, because MySQL has no sequences.
 */
final class MariaDb implements Dialect {

    /**
     * The subquery skips a locked row, for which an UPDATE would wait even if its condition is false. The id must not
     * be repeated in the WHERE clause, or the optimizer reads that row first.
     */
    private static final String CLAIM_ONE = """
            UPDATE (SELECT {id} AS job FROM {jobs} WHERE {id} = ? LIMIT 1 FOR UPDATE SKIP LOCKED) AS free
              STRAIGHT_JOIN {jobs} AS j ON j.{id} = free.job
               SET j.{status} = {claimed}, j.{worker} = ?, j.{epoch} = LAST_INSERT_ID(j.{epoch} + 1),
                   j.{lease} = {later}
             WHERE j.{status} = {pending} AND j.{run_at} <= {now}
            """;

    /** User locks are exclusive, so each concurrent transaction of a claim needs a name of its own. */
    private static final int SLOTS = 8;

    /**
     * Takes the job's lock, which only tells whether another transaction of the job is open, and the first free slot of
     * the claim. The claim's name without a slot is the gate, which a successor holds while it ends sessions. The value
     * of a system variable may be evaluated twice, so it must take no lock.
     */
    private static final String MARK = """
            SET @fencing_epoch = ?, @fencing_lock_wait = @@innodb_lock_wait_timeout,
                SESSION innodb_lock_wait_timeout = CAST(
                    IF(IS_USED_LOCK(CONCAT({table}, ?)) <> CONNECTION_ID(),
                       LEAST(@@innodb_lock_wait_timeout, ?), @@innodb_lock_wait_timeout) AS UNSIGNED),
                @fencing_job = CONCAT({table}, ?, LEFT(GET_LOCK(CONCAT({table}, ?), 0), 0)),
                @fencing_mark = (SELECT CONCAT(n, CASE WHEN NOT IS_FREE_LOCK(n) THEN '-' %s ELSE '-' END)
                                   FROM (SELECT CONCAT({table}, ?) AS n LIMIT 1) AS claim)
            """.formatted(eachSlot("WHEN GET_LOCK(CONCAT(n, '#'), 0) THEN '#'", " "));

    /** Waits at the gate after the release, so that a KILL which has already found this session hits this statement. */
    private static final String UNMARK = """
            SET @fencing_epoch = NULL, @fencing_job = CAST(RELEASE_LOCK(@fencing_job) AS CHAR),
                SESSION innodb_lock_wait_timeout = CAST(@fencing_lock_wait AS UNSIGNED),
                @fencing_mark = CAST(CASE WHEN RELEASE_LOCK(@fencing_mark) IS NULL OR IS_FREE_LOCK({gate}) THEN NULL
                                          WHEN GET_LOCK({gate}, 1) THEN RELEASE_LOCK({gate}) END AS CHAR)
            """.replace("{gate}", "LEFT(@fencing_mark, CHAR_LENGTH(@fencing_mark) - 1)");

    private static final String HAS_LEASE =
            "SELECT 1 FROM {jobs} WHERE {id} = ? AND {epoch} = ? AND {status} = {claimed} AND {lease} >= {now}";

    private static final int NO_SUCH_SESSION = 1094;

    /** The errors by which a Galera cluster may refuse user locks. */
    private static final Set<Integer> NO_USER_LOCKS = Set.of(1105, 1235);

    private static final String ACTIVE_TRANSACTION = "25001";

    /** InnoDB locks the gaps between rows at its default level, and workers that enqueue would wait for them. */
    private static final String READ_COMMITTED = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED";

    /** Each server takes the other's syntax for a comment. MySQL accepts its hint from 8.0.17. */
    private static final String UTC_ON_MARIADB = "/*M! SET STATEMENT time_zone = '+00:00' FOR */ ";

    private static final String UTC_ON_MYSQL = " /*+ SET_VAR(time_zone = '+00:00') */";

    private static final String DATETIME_COLUMNS = """
            SELECT 1
              FROM information_schema.columns
             WHERE table_schema = COALESCE(NULLIF(?, ''), DATABASE()) AND table_name = ?
               AND column_name IN (?, ?) AND data_type = 'datetime'
            """;

    private final boolean usesUtc;

    /** MariaDB's {@code innodb_snapshot_isolation}, which is on by default in its newer releases. */
    private final boolean hasSnapshotIsolation;

    MariaDb(boolean usesUtc, boolean hasSnapshotIsolation) {
        this.hasSnapshotIsolation = hasSnapshotIsolation;
        this.usesUtc = usesUtc;
    }

    /** DATETIME columns hold the session's local time, so reading them as UTC would shift every stored lease. */
    @Override
    public Dialect forTable(Connection connection, JobTable jobs) throws SQLException {
        int dot = jobs.name().indexOf('.');
        String schema = jobs.name().substring(0, Math.max(0, dot));
        String table = jobs.name().substring(dot + 1);
        return new MariaDb(
                !Jdbc.exists(connection, DATETIME_COLUMNS, schema, table, jobs.leaseColumn(), jobs.runAtColumn()),
                Jdbc.exists(
                        connection,
                        "SHOW VARIABLES WHERE Variable_name = 'innodb_snapshot_isolation' AND Value = 'ON'"));
    }

    /**
     * TIMESTAMP values are added and compared as local time, which skips or repeats an hour at a clock change. A
     * statement that reads the clock therefore runs in UTC. The session's time zone is not changed.
     */
    @Override
    public String withClock(String statement) {
        String sql = Dialect.super.withClock(statement);
        if (!usesUtc || sql.equals(statement)) {
            return sql;
        }
        int verbEnd = sql.indexOf(' ');
        return UTC_ON_MARIADB + sql.substring(0, verbEnd) + UTC_ON_MYSQL + sql.substring(verbEnd);
    }

    @Override
    public String now() {
        return "CURRENT_TIMESTAMP(6)";
    }

    @Override
    public String later() {
        return "CURRENT_TIMESTAMP(6) + INTERVAL ? MICROSECOND";
    }

    @Override
    public String scanTime() {
        return now();
    }

    @Override
    public String shareLock() {
        return "LOCK IN SHARE MODE";
    }

    @Override
    public boolean claimsInOneStatement(JobTable jobs, ClaimRequest request) {
        return !request.mayTakeOver() && jobs.sharedCounter().isEmpty();
    }

    @Override
    public List<ClaimedJob> claim(Connection connection, JobTable jobs, ClaimRequest request) throws SQLException {
        if (!claimsInOneStatement(jobs, request)) {
            Jdbc.execute(connection, READ_COMMITTED);
            return new LockThenClaim(this, jobs, request).run(connection);
        }
        JobId job = request.job().orElseThrow();
        String sql = withClock(jobs.sql(CLAIM_ONE));
        try (PreparedStatement statement = connection.prepareStatement(sql, Statement.RETURN_GENERATED_KEYS)) {
            Jdbc.bind(statement, bindable(job.value()), request.worker(), request.leaseMicros());
            if (statement.executeUpdate() == 0) {
                return List.of();
            }
            return List.of(
                    new ClaimedJob(job, newEpoch(statement), OptionalLong.empty(), Optional.empty(), Optional.empty()));
        }
    }

    /** If the table has a trigger, no generated key is returned (seen on MariaDB 10.11), so the session is queried. */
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

    /** {@code ON DUPLICATE KEY UPDATE} counts 1 for an unchanged row ("INSERT ON DUPLICATE KEY UPDATE"). */
    @Override
    public boolean upsertCountsUnchangedRows() {
        return true;
    }

    @Override
    public boolean mayCountChangedRows() {
        return true;
    }

    /** INSERT IGNORE would also truncate a key that is too long, which could then match another. */
    @Override
    public String insertIfAbsent(String insert) {
        return insert;
    }

    @Override
    public boolean isDuplicateKey(SQLException failure) {
        return failure.getErrorCode() == 1062;
    }

    @Override
    public Object bindable(Object value) {
        if (value instanceof Instant instant) {
            return Timestamp.from(instant);
        }
        return value instanceof UUID uuid ? uuid.toString() : value;
    }

    @Override
    public String createTemporaryTable() {
        return "CREATE TEMPORARY TABLE fencing_probe (id INT PRIMARY KEY, n INT)";
    }

    /** A trigger can change a row or fail, but cannot discard the write (MariaDB, "Trigger Limitations"). */
    @Override
    public Optional<String> swallowingTriggers() {
        return Optional.empty();
    }

    /** Only binary no-pad collations distinguish all strings (MariaDB, "Supported Character Sets"). */
    @Override
    public String mergingCollation() {
        return """
                SELECT c.collation_name
                  FROM (SELECT ? AS table_name, ? AS column_name) asked
                  JOIN information_schema.columns c
                    ON c.table_name = SUBSTRING_INDEX(asked.table_name, '.', -1)
                   AND c.table_schema = CASE WHEN LOCATE('.', asked.table_name) > 0
                                             THEN SUBSTRING_INDEX(asked.table_name, '.', 1) ELSE DATABASE() END
                   AND c.column_name = asked.column_name
                 WHERE c.collation_name NOT LIKE '%nopad_bin' AND c.collation_name NOT LIKE '%0900_bin'
                """;
    }

    @Override
    public Optional<String> nonTransactionalTables() {
        return Optional.of("""
                SELECT t.table_name, t.engine,
                       EXISTS (SELECT 1 FROM information_schema.triggers g
                                WHERE g.event_object_schema = t.table_schema AND g.event_object_table = t.table_name
                                  AND LOCATE('fencing_guard_', g.trigger_name) = 1)
                  FROM information_schema.tables t
                 WHERE t.table_schema = COALESCE(NULLIF(?, ''), DATABASE())
                   AND t.engine IN (SELECT engine FROM information_schema.engines WHERE transactions <> 'YES')
                 ORDER BY 1
                """);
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
        return Optional.of("SELECT 'innodb_flush_log_at_trx_commit', @@innodb_flush_log_at_trx_commit"
                + " FROM (SELECT 1) AS one WHERE @@innodb_flush_log_at_trx_commit IN (0, 2)");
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

    /** MySQL has no {@code @@in_transaction}, but both servers refuse SET TRANSACTION during one. */
    @Override
    public boolean hasOpenTransaction(Connection connection) throws SQLException {
        try {
            Jdbc.execute(connection, "SET TRANSACTION READ WRITE");
            return false;
        } catch (SQLException e) {
            if (ACTIVE_TRANSACTION.equals(e.getSQLState())) {
                return true;
            }
            throw e;
        }
    }

    @Override
    public Marked mark(Connection connection, ClaimMark claim, int lockWaitSeconds) throws SQLException {
        String sql = MARK.replace("{table}", table(claim));
        try {
            String job = jobName(claim);
            Jdbc.update(connection, sql, claim.epoch(), job, lockWaitSeconds, job, job, claimName(claim));
            return mayBeStale -> Jdbc.execute(connection, UNMARK);
        } catch (SQLException e) {
            if (!NO_USER_LOCKS.contains(e.getErrorCode())) {
                throw e;
            }
            Jdbc.update(connection, presentEpoch(), claim.epoch());
            return mayBeStale -> Jdbc.execute(connection, withdrawEpoch());
        }
    }

    @Override
    public boolean failsOnChangedRows(Connection connection, Marked transaction) throws SQLException {
        return hasSnapshotIsolation && connection.getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED;
    }

    /** Older claims cannot be listed. Their sessions were ended in the transaction that replaced them. */
    @Override
    public List<Long> markedSessions(Connection connection, ClaimMark claim) throws SQLException {
        return owners(connection, eachSlot("IS_USED_LOCK(" + lock(claim, claimName(claim) + "#") + ")", ", "));
    }

    @Override
    public List<Long> endSessions(Connection connection, ClaimMark claim) throws SQLException {
        String gate = lock(claim, claimName(claim));
        if (!Jdbc.numbers(connection, "SELECT GET_LOCK(" + gate + ", 1)").contains(1L)) {
            throw new SQLTimeoutException("another worker is ending it");
        }
        Jdbc.Cleanup open =
                () -> Discard.unless(connection, () -> Jdbc.execute(connection, "DO RELEASE_LOCK(" + gate + ")"));
        try (open) {
            // The gate keeps new transactions unmarked, so a renewal after this check cannot put one at risk.
            String hasLease = withClock(claim.jobs().sql(HAS_LEASE));
            List<Long> ended = new ArrayList<>();
            if (!Jdbc.exists(connection, hasLease, bindable(claim.job().value()), claim.epoch())) {
                for (int slot = 0; slot < SLOTS; slot++) {
                    ended.addAll(endOwner(connection, lock(claim, claimName(claim) + slot)));
                }
            }
            return ended;
        }
    }

    private static List<Long> endOwner(Connection connection, String lock) throws SQLException {
        List<Long> owner = owners(connection, "IS_USED_LOCK(" + lock + ")");
        try {
            if (!owner.isEmpty()) {
                Jdbc.execute(connection, "KILL CONNECTION IS_USED_LOCK(" + lock + ")");
            }
            return owner;
        } catch (SQLException e) {
            if (e.getErrorCode() == NO_SUCH_SESSION) {
                return List.of();
            }
            throw e;
        }
    }

    /** Lock waits are visible only with the PROCESS privilege, so any statement that has run for a second counts. */
    @Override
    public boolean isWaiting(Connection connection, ClaimMark claim) throws SQLException {
        String sql = "SELECT 1 FROM information_schema.processlist WHERE id = ? AND command <> 'Sleep' AND time >= 1";
        for (long session : markedSessions(connection, claim)) {
            if (Jdbc.exists(connection, sql, session)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public List<Long> blockingSessions(Connection connection, ClaimMark claim) throws SQLException {
        return owners(connection, "IS_USED_LOCK(" + lock(claim, jobName(claim)) + ")");
    }

    @Override
    public void signal(Connection connection, ClaimMark claim) throws SQLException {
        String lock = lock(claim, claimName(claim) + "s");
        Discard.unless(
                connection,
                () -> Jdbc.execute(
                        connection, "DO GET_LOCK(" + lock + ", 0), SLEEP(0.03), RELEASE_LOCK(" + lock + ")"));
    }

    @Override
    public boolean isSignalled(Connection connection, ClaimMark claim) throws SQLException {
        return !owners(connection, "IS_USED_LOCK(" + lock(claim, claimName(claim) + "s") + ")")
                .isEmpty();
    }

    @Override
    public Jdbc.Cleanup limitIdleTime(Connection connection, int seconds) throws SQLException {
        Jdbc.execute(connection, "SET @fencing_wait = @@wait_timeout, SESSION wait_timeout = " + seconds);
        return () -> Jdbc.execute(connection, "SET SESSION wait_timeout = @fencing_wait");
    }

    /** Runs IS_USED_LOCK expressions, and returns the sessions other than this one. */
    private static List<Long> owners(Connection connection, String expressions) throws SQLException {
        List<Long> sessions = Jdbc.numbers(connection, "SELECT CONNECTION_ID(), " + expressions);
        return sessions.stream()
                .filter(session -> !session.equals(sessions.get(0)))
                .toList();
    }

    /** Lock names are global to the server and at most 64 characters long. This is their first part, as SQL. */
    private static String table(ClaimMark claim) {
        String name = claim.jobs().name();
        String qualified = name.contains(".") ? "'" + name + "'" : "CONCAT(IFNULL(DATABASE(), ''), '." + name + "')";
        return "CONCAT('fencing:', LEFT(SHA2(" + qualified + ", 256), 16))";
    }

    private static String lock(ClaimMark claim, String name) {
        return "CONCAT(" + table(claim) + ", '" + name + "')";
    }

    private static String jobName(ClaimMark claim) {
        return HexFormat.of().toHexDigits(claim.key("job"));
    }

    private static String claimName(ClaimMark claim) {
        return jobName(claim) + HexFormat.of().toHexDigits(claim.epoch());
    }

    private static String eachSlot(String template, String separator) {
        return IntStream.range(0, SLOTS)
                .mapToObj(slot -> template.replace("#", Integer.toString(slot)))
                .collect(Collectors.joining(separator));
    }
}
