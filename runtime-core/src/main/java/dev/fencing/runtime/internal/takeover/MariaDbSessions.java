package dev.fencing.runtime.internal.takeover;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Identifier;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.Resets;
import dev.fencing.runtime.internal.store.ClaimMark;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Marks, finds and ends the sessions of a claim on MariaDB and MySQL, with user locks ({@code GET_LOCK}).
 *
 * <p>A fenced transaction takes a <em>job lock</em>, which shows that some transaction of the job is open, and a
 * <em>slot lock</em>, whose name is the claim's followed by a digit. A worker that takes the job over kills the owners
 * of the slot locks. Meanwhile it holds the <em>gate lock</em>, whose name is the claim's without a digit.
 */
record MariaDbSessions(Dialect dialect, boolean hasSnapshotIsolation) implements Sessions {

    /**
     * How many concurrent transactions of one claim can be marked. A user lock has only one owner, so each transaction
     * needs its own lock name, called a slot.
     */
    private static final int SLOTS = 8;

    /**
     * Presents the epoch, and takes the job lock and the first free slot lock. If another session has the job lock, it
     * also shortens this session's lock wait timeout. While the gate lock is held, it takes no slot. The expression for
     * a system variable may be evaluated twice, so GET_LOCK appears only in those for user variables.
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

    /**
     * Undoes {@link #MARK}, then waits for the gate lock if another worker holds it. That worker may already have
     * chosen to kill this session, and the KILL must hit this statement, not the pool's next borrower.
     */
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

    @Override
    public Marked mark(Connection connection, ClaimMark claim, int lockWaitSeconds) throws SQLException {
        String sql = MARK.replace("{table}", lockPrefix(claim));
        try {
            String job = jobName(claim);
            // Not an update, which MySQL's driver would refuse on a connection that is declared read-only.
            Jdbc.execute(connection, sql, claim.epoch(), job, lockWaitSeconds, job, job, claimName(claim));
            return mayBeStale -> Jdbc.execute(connection, UNMARK);
        } catch (SQLException e) {
            if (!NO_USER_LOCKS.contains(e.getErrorCode())) {
                throw e;
            }
            Jdbc.update(connection, dialect.presentEpoch(), claim.epoch());
            return mayBeStale -> Jdbc.execute(connection, dialect.withdrawEpoch());
        }
    }

    @Override
    public boolean mayFailOnChangedRows() {
        return hasSnapshotIsolation;
    }

    @Override
    public boolean failsOnChangedRows(Connection connection, Marked transaction) throws SQLException {
        return hasSnapshotIsolation && connection.getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED;
    }

    /**
     * Returns only the sessions of this claim, since user locks can only be looked up by their exact name. The sessions
     * of older claims were ended when those claims were taken over.
     */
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
        Jdbc.Cleanup releaseGate =
                () -> Resets.orDiscard(connection, () -> Jdbc.execute(connection, "DO RELEASE_LOCK(" + gate + ")"));
        try (releaseGate) {
            // No new transaction can take a slot while the gate lock is held. If the holder renews after this check and
            // starts another transaction, that one is therefore not killed.
            String hasLease = dialect.withClock(claim.jobs().sql(HAS_LEASE));
            List<Long> ended = new ArrayList<>();
            if (!Jdbc.exists(connection, hasLease, dialect.bindable(claim.job().value()), claim.epoch())) {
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

    /**
     * Treats any statement that has run for a second as waiting, because seeing real lock waits needs the PROCESS
     * privilege.
     */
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
    public void signal(Connection connection, List<ClaimMark> claims) throws SQLException {
        List<String> locks = claims.stream()
                .map(claim -> lock(claim, claimName(claim) + "s"))
                .toList();
        String sql = "DO GET_LOCK(" + String.join(", 0), GET_LOCK(", locks) + ", 0), SLEEP(0.03), RELEASE_LOCK("
                + String.join("), RELEASE_LOCK(", locks) + ")";
        Resets.orDiscard(connection, () -> Jdbc.execute(connection, sql));
    }

    @Override
    public boolean isSignalled(Connection connection, ClaimMark claim) throws SQLException {
        return !owners(connection, "IS_USED_LOCK(" + lock(claim, claimName(claim) + "s") + ")")
                .isEmpty();
    }

    /** Evaluates a list of IS_USED_LOCK calls, and returns the sessions other than this one that own the locks. */
    private static List<Long> owners(Connection connection, String expressions) throws SQLException {
        List<Long> sessions = Jdbc.numbers(connection, "SELECT CONNECTION_ID(), " + expressions);
        return sessions.stream()
                .filter(session -> !session.equals(sessions.get(0)))
                .toList();
    }

    /**
     * Returns SQL for the prefix of the lock names: a hash of the job table's database and name. It is needed because
     * lock names are global to the server, and hashed because they have at most 64 characters.
     */
    private static String lockPrefix(ClaimMark claim) {
        String name = Identifier.unquoted(claim.jobs().name());
        String qualified = name.contains(".") ? "'" + name + "'" : "CONCAT(IFNULL(DATABASE(), ''), '." + name + "')";
        return "CONCAT('fencing:', LEFT(SHA2(" + qualified + ", 256), 16))";
    }

    private static String lock(ClaimMark claim, String name) {
        return "CONCAT(" + lockPrefix(claim) + ", '" + name + "')";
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
