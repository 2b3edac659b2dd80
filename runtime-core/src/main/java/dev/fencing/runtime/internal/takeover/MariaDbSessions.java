package dev.fencing.runtime.internal.takeover;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Identifier;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.Resets;
import dev.fencing.runtime.internal.store.ClaimMark;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Marks, finds and ends the sessions of a claim on MariaDB and MySQL, with user locks ({@code GET_LOCK}).
 *
 * <p>A fenced transaction takes a <em>job lock</em>, which shows that some transaction of the job is open, and a
 * <em>slot lock</em>, whose name is the claim's followed by a number. A worker that takes the job over kills the owners
 * of the slot locks. Meanwhile it holds the <em>gate lock</em>, whose name is the claim's without a number. The
 * unchecked mark is a lock whose name has no epoch, so that a worker finds it even if an earlier takeover did not
 * finish.
 */
final class MariaDbSessions implements Sessions {

    /**
     * How many concurrent transactions of one claim can be marked. A user lock has only one owner, so each transaction
     * needs its own lock name, called a slot.
     */
    private static final int SLOTS = 64;

    /** The length of the gate lock's name, which is also the start of each slot's. */
    private static final int GATE_LENGTH = 56;

    /** How many sessions of one job can have the unchecked mark at a time. */
    private static final int UNCHECKED_SLOTS = 64;

    /**
     * Presents the epoch, and takes the job lock and the first free slot lock. If another session has the job lock, it
     * also shortens this session's lock wait timeout. While the gate lock is held, it takes no slot. The expression for
     * a system variable may be evaluated twice, so GET_LOCK appears only in those for user variables. Each enclosing
     * job has variables of its own, whose names end in {@code {depth}}.
     */
    private static final String MARK = """
            SET @fencing_epoch = ?,
                @fencing_lock_wait{depth} = IF({must wait less}, @@innodb_lock_wait_timeout, NULL),
                SESSION innodb_lock_wait_timeout = CAST(
                    IF({must wait less}, {wait}, @@innodb_lock_wait_timeout) AS UNSIGNED),
                @fencing_job{depth} = CONCAT({job}, LEFT(GET_LOCK({job}, 0), 0)),
                @fencing_mark{depth} = (SELECT CONCAT(n, CASE WHEN NOT IS_FREE_LOCK(n) THEN '-' %s ELSE '-' END)
                                          FROM (SELECT {claim} AS n LIMIT 1) AS claim)
            """.formatted(eachSlot(SLOTS, "WHEN GET_LOCK(CONCAT(n, '#'), 0) THEN '#'", " "))
            .replace(
                    "{must wait less}",
                    "IS_USED_LOCK({job}) <> CONNECTION_ID() AND @@innodb_lock_wait_timeout > {wait}");

    /**
     * Waits for the gate lock if another worker holds it. That worker may already have chosen to kill this session, and
     * the KILL must hit this statement, not the pool's next borrower.
     */
    private static final String PASS_GATE = """
            CASE WHEN RELEASE_LOCK({slot}) IS NULL OR IS_FREE_LOCK({gate}) THEN NULL
                 WHEN GET_LOCK({gate}, 1) THEN RELEASE_LOCK({gate}) END""";

    /** Undoes {@link #MARK}. */
    private static final String UNMARK = """
            SET @fencing_epoch = NULL, @fencing_job{depth} = CAST(RELEASE_LOCK(@fencing_job{depth}) AS CHAR),
                SESSION innodb_lock_wait_timeout = CAST(
                    IFNULL(@fencing_lock_wait{depth}, @@innodb_lock_wait_timeout) AS UNSIGNED),
                @fencing_mark{depth} = CAST(%s AS CHAR)
            """.formatted(
            PASS_GATE.replace("{gate}", "LEFT({slot}, " + GATE_LENGTH + ")").replace("{slot}", "@fencing_mark{depth}"));

    /** Takes the first free lock of the unchecked mark and the first free slot lock, and selects their numbers. */
    private static final String MARK_UNCHECKED = """
            SELECT CONNECTION_ID(), CASE %s ELSE -1 END, CASE %s ELSE -1 END
              FROM (SELECT {unchecked} AS u, {claim} AS n LIMIT 1) AS claim
            """.formatted(
                    eachSlot(UNCHECKED_SLOTS, "WHEN GET_LOCK(CONCAT(u, '#'), 0) THEN #", " "),
                    eachSlot(SLOTS, "WHEN GET_LOCK(CONCAT(n, '#'), 0) THEN #", " "));

    private static final String HAS_LEASE =
            "SELECT 1 FROM {jobs} WHERE {id} = ? AND {epoch} = ? AND {status} = {claimed} AND {lease} >= {now}";

    private static final int NO_SUCH_SESSION = 1094;

    /** The errors by which a Galera cluster may refuse user locks. */
    private static final Set<Integer> NO_USER_LOCKS = Set.of(1105, 1235);

    private final Dialect dialect;
    private final boolean hasSnapshotIsolation;

    MariaDbSessions(Dialect dialect, boolean hasSnapshotIsolation) {
        this.dialect = dialect;
        this.hasSnapshotIsolation = hasSnapshotIsolation;
    }

    @Override
    public Marked mark(Connection connection, ClaimMark claim, int lockWaitSeconds, int depth) throws SQLException {
        PresentedOnly epoch = new PresentedOnly(connection, dialect, claim.epoch(), hasSnapshotIsolation);
        String suffix = depth == 0 ? "" : "_" + depth;
        String sql = MARK.replace("{depth}", suffix)
                .replace("{wait}", Integer.toString(lockWaitSeconds))
                .replace("{job}", lock(claim, jobName(claim)))
                .replace("{claim}", lock(claim, claimName(claim)));
        try {
            // Not an update, which MySQL's driver would refuse on a connection that is declared read-only.
            Jdbc.execute(connection, sql, claim.epoch());
            return new Transaction(connection, claim, epoch, UNMARK.replace("{depth}", suffix));
        } catch (SQLException e) {
            if (!NO_USER_LOCKS.contains(e.getErrorCode())) {
                throw e;
            }
            return epoch.again();
        }
    }

    @Override
    public Optional<Unchecked> markSession(Connection connection, ClaimMark claim) throws SQLException {
        Optional<Unchecked> mark = takeUnchecked(connection, claim);
        if (mark.isPresent()) {
            Resets.orDiscard(connection, () -> Jdbc.execute(connection, dialect.presentEpoch(), claim.epoch()));
        }
        return mark;
    }

    @Override
    public List<Long> uncheckedSessions(Connection connection, ClaimMark claim) throws SQLException {
        return List.copyOf(uncheckedLocks(connection, claim).values());
    }

    @Override
    public void endUnchecked(Connection connection, ClaimMark claim, LongPredicate filter) throws SQLException {
        for (Map.Entry<String, Long> held : uncheckedLocks(connection, claim).entrySet()) {
            if (filter.test(held.getValue())) {
                kill(
                        connection,
                        "IF(IS_USED_LOCK(" + held.getKey() + ") = " + held.getValue() + ", " + held.getValue()
                                + ", 0)");
            }
        }
    }

    /** On a cluster, a worker on another node would not see the mark. */
    private Optional<Unchecked> takeUnchecked(Connection connection, ClaimMark claim) throws SQLException {
        if (dialect.clusterStep().isPresent()) {
            return Optional.empty();
        }
        String gate = lock(claim, claimName(claim));
        List<Long> taken = Jdbc.numbers(
                connection,
                MARK_UNCHECKED
                        .replace("{unchecked}", lock(claim, uncheckedName(claim)))
                        .replace("{claim}", gate));
        String release = "SET @fencing_epoch = NULL, @fencing_unchecked = CONCAT_WS('', RELEASE_LOCK("
                + lock(claim, uncheckedName(claim) + taken.get(1)) + "), "
                + PASS_GATE.replace("{gate}", gate).replace("{slot}", lock(claim, claimName(claim) + taken.get(2)))
                + ")";
        if (taken.get(1) < 0) {
            Jdbc.execute(connection, release);
            throw new SQLTransientException("The job " + claim.job().printable()
                    + " already runs procedures, scripts or"
                    + " auto-commit batches on " + UNCHECKED_SLOTS + " connections. Use fewer threads, or send the"
                    + " statements in transactions.");
        }
        return Optional.of(new Unchecked(taken.get(0), () -> Jdbc.execute(connection, release)));
    }

    private Map<String, Long> uncheckedLocks(Connection connection, ClaimMark claim) throws SQLException {
        return dialect.clusterStep().isEmpty()
                ? heldLocks(connection, claim, uncheckedName(claim), UNCHECKED_SLOTS)
                : Map.of();
    }

    /** Returns the numbered locks of a name that other sessions hold, each as SQL for its name, with its owner. */
    private static Map<String, Long> heldLocks(Connection connection, ClaimMark claim, String name, int slots)
            throws SQLException {
        String owner = "IFNULL(NULLIF(IS_USED_LOCK(CONCAT(n, '#')), CONNECTION_ID()), 0)";
        List<Long> owners = Jdbc.numbers(
                connection,
                "SELECT " + eachSlot(slots, owner, ", ") + " FROM (SELECT " + lock(claim, name)
                        + " AS n LIMIT 1) AS job");
        Map<String, Long> held = new LinkedHashMap<>();
        for (int slot = 0; slot < slots; slot++) {
            if (owners.get(slot) != 0) {
                held.put(lock(claim, name + slot), owners.get(slot));
            }
        }
        return held;
    }

    @Override
    public boolean mayFailOnChangedRows() {
        return hasSnapshotIsolation;
    }

    /**
     * Returns only the sessions of this claim, since user locks can only be looked up by their exact name. The sessions
     * of older claims were ended when those claims were taken over.
     */
    @Override
    public List<Long> markedSessions(Connection connection, ClaimMark claim) throws SQLException {
        return List.copyOf(heldLocks(connection, claim, claimName(claim), SLOTS).values());
    }

    @Override
    public List<Long> endSessions(Connection connection, ClaimMark claim, boolean ignoresLease) throws SQLException {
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
            if (ignoresLease
                    || !Jdbc.exists(
                            connection, hasLease, dialect.bindable(claim.job().value()), claim.epoch())) {
                for (String slot :
                        heldLocks(connection, claim, claimName(claim), SLOTS).keySet()) {
                    ended.addAll(endOwner(connection, slot));
                }
            }
            return ended;
        }
    }

    private static List<Long> endOwner(Connection connection, String lock) throws SQLException {
        List<Long> owner = owners(connection, "IS_USED_LOCK(" + lock + ")");
        return !owner.isEmpty() && kill(connection, "IS_USED_LOCK(" + lock + ")") ? owner : List.of();
    }

    /** Kills the session whose id the expression gives. Returns false if there is none. */
    private static boolean kill(Connection connection, String session) throws SQLException {
        try {
            Jdbc.execute(connection, "KILL CONNECTION " + session);
            return true;
        } catch (SQLException e) {
            if (e.getErrorCode() == NO_SUCH_SESSION) {
                return false;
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

    private static String uncheckedName(ClaimMark claim) {
        return jobName(claim) + "u";
    }

    private static String eachSlot(int slots, String template, String separator) {
        return IntStream.range(0, slots)
                .mapToObj(slot -> template.replace("#", Integer.toString(slot)))
                .collect(Collectors.joining(separator));
    }

    /** The locks belong to the session, so they outlast whatever happens to the transaction. */
    private final class Transaction implements Marked {
        private final Connection connection;
        private final ClaimMark claim;
        private final PresentedOnly epoch;
        private final String unmark;
        private Optional<Unchecked> unchecked = Optional.empty();

        Transaction(Connection connection, ClaimMark claim, PresentedOnly epoch, String unmark) {
            this.connection = connection;
            this.claim = claim;
            this.epoch = epoch;
            this.unmark = unmark;
        }

        @Override
        public boolean failsOnChangedRows() throws SQLException {
            return epoch.failsOnChangedRows();
        }

        @Override
        public Marked again() throws SQLException {
            epoch.again();
            return this;
        }

        @Override
        public boolean markUnchecked() throws SQLException {
            if (unchecked.isEmpty()) {
                unchecked = takeUnchecked(connection, claim);
            }
            return unchecked.isPresent();
        }

        @Override
        public void remove(boolean mayBeStale) throws SQLException {
            if (unchecked.isPresent()) {
                unchecked.get().removal().close();
            }
            Jdbc.execute(connection, unmark);
        }
    }
}
