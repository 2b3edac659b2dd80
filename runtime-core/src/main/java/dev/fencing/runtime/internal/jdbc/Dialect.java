package dev.fencing.runtime.internal.jdbc;

import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.UnsupportedDatabaseException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** The SQL and behaviour that differ between databases. Each database has one implementation. */
public sealed interface Dialect permits PostgreSql, MariaDb, H2 {

    /**
     * Returns the dialect of a connection's database.
     *
     * @throws UnsupportedDatabaseException if the database is not supported
     */
    static Dialect of(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        return named(product).orElseThrow(() -> InternalAccess.unsupportedDatabase(product));
    }

    static boolean isSupported(Connection connection) throws SQLException {
        return named(connection.getMetaData().getDatabaseProductName()).isPresent();
    }

    private static Optional<Dialect> named(String product) {
        return switch (product.toLowerCase(Locale.ROOT)) {
            case "postgresql" -> Optional.of(new PostgreSql());
            case "mariadb", "mysql" -> Optional.of(new MariaDb(true, false, OptionalLong.empty()));
            case "h2" -> Optional.of(new H2());
            default -> Optional.empty();
        };
    }

    /** Whether this database behaves in this way. */
    boolean has(Trait trait);

    /** Returns the SQL expression for the database's current time. */
    String now();

    /** Returns the SQL expression for the current time plus a number of microseconds, which is its one parameter. */
    default String later() {
        return after(now());
    }

    /** Returns the SQL expression for a time plus a number of microseconds, which is its one parameter. */
    String after(String time);

    /**
     * Returns {@link #now()} in a form that is evaluated once per statement, so that a comparison such as <code>
     * run_at &lt;= now</code> can use an index.
     */
    String scanTime();

    /**
     * Replaces {@code {now}} by {@link #scanTime()} and {@code {later}} by {@link #later()}. {@code {after}(column)}
     * adds microseconds to a column's time, and {@code {time}} is a parameter that holds a time.
     */
    default String withClock(String statement) {
        String sql = statement
                .replace("{now}", scanTime())
                .replace("{later}", later())
                .replace("{time}", "?");
        return sql.contains("{after}") ? sql.replaceAll("\\{after}\\(([^)]*)\\)", after("$1")) : sql;
    }

    /** Returns the dialect adjusted to the column types of a job table. */
    default Dialect forTable(Connection connection, JobSchema jobs) throws SQLException {
        return this;
    }

    /**
     * Returns a query for the schema of the table {@code {jobs}} as it is written in SQL, and for the session's role if
     * a transaction can switch to that.
     */
    String schemaAndRole();

    /** Returns the name by which the server knows the session's database. */
    default String database(Connection connection) throws SQLException {
        return String.valueOf(connection.getCatalog());
    }

    /** Asks the server who it is. It needs no privilege. */
    Server server(Connection connection) throws SQLException;

    /** Whether a pooler such as PgBouncer is known to stand between the connection and its server. */
    default boolean isBehindPooler(Connection connection) throws SQLException {
        return false;
    }

    /** Returns the clause with which a SELECT takes the same row lock as an UPDATE, and skips locked rows. */
    default String tryUpdateLock() {
        return "FOR UPDATE SKIP LOCKED";
    }

    /** The clause of a SELECT that keeps others from writing its rows until the transaction ends. */
    String shareLock();

    /**
     * On a cluster whose nodes all accept writes, returns the smallest step of a job's due time in microseconds. Locks
     * are local to a node there, so a claim check must change the job's row: only that conflicts with a takeover on
     * another node.
     */
    default OptionalLong clusterStep() {
        return OptionalLong.empty();
    }

    /** Returns a query that has two rows if a read on this node of a cluster may miss another node's commit. */
    default Optional<String> unsynchronisedReads() {
        return Optional.empty();
    }

    /** Whether several transactions can hold a {@link #shareLock} on one row. */
    default boolean hasSharedRowLocks() {
        return true;
    }

    /** Whether {@code setTransactionIsolation} commits an open transaction. */
    default boolean commitsToChangeIsolation() {
        return false;
    }

    /** Whether the next statement on a connection will commit by itself, and why not. */
    enum CommitMode {
        AUTO_COMMIT,
        /** Auto-commit is on, but SQL has begun a transaction. */
        BEGUN_BY_SQL,
        MANUAL
    }

    /** Returns the session's mode as the server has it, which SQL may have changed behind the driver's back. */
    default CommitMode commitMode(Connection connection) throws SQLException {
        return connection.getAutoCommit() ? CommitMode.AUTO_COMMIT : CommitMode.MANUAL;
    }

    /** Whether a transaction has begun and not ended, even one that has only read. */
    default boolean hasBegun(Connection connection) throws SQLException {
        return hasOpenTransaction(connection);
    }

    /**
     * Returns a query for the names of the functions that may write, in lower case, among those that replace
     * {@code {names}}.
     */
    String writingFunctions();

    /**
     * Whether an upsert that changed nothing can have an update count of 1, so that only the row shows if it was
     * applied.
     */
    boolean upsertCountsUnchangedRows();

    /** Whether the driver can be configured to count changed rows instead of matched ones. */
    boolean mayCountChangedRows();

    /** Rewrites an insert so that it does nothing for an existing key, if the database supports that. */
    String insertIfAbsent(String insert);

    /** Whether the failure is a duplicate key that leaves the transaction usable. */
    boolean isDuplicateKey(SQLException failure);

    /** Converts a value to a type that the driver accepts. */
    Object bindable(Object value);

    /** Returns the DDL of the temporary table {@code fencing_probe (id, n)}, on which update counts are tested. */
    String createTemporaryTable();

    /**
     * Returns a query for the triggers and rules of a table that may discard a write; empty if the database has none.
     */
    Optional<String> swallowingTriggers();

    /**
     * Returns a query for the collation of a column, if it treats different values as equal. Its parameters are the
     * table and the column.
     */
    String mergingCollation();

    /**
     * Returns a query for the tables that cannot roll back: their name, their engine, and whether they have guards. Its
     * parameter is the schema, or '' for the current one. Empty if the database has no such engines.
     */
    default Optional<String> nonTransactionalTables() {
        return Optional.empty();
    }

    /** Returns the statement that creates the index on a job table's leases, if that is missing and would be used. */
    default Optional<String> missingLeaseIndex(Connection connection, JobSchema jobs) throws SQLException {
        return Optional.empty();
    }

    /** Returns a column of the shared counter's table or sequence, which the startup check selects to test it. */
    String counterColumn();

    /**
     * Returns a query for the settings that make a shared counter issue epochs out of order; empty if there are none.
     */
    Optional<String> unorderedCounter();

    /**
     * Returns a query for the names and values of settings that make the server report a commit before its log is
     * written; empty if the database has none.
     */
    Optional<String> forgetfulCommits();

    /** Returns a query for the server's version if it is another engine that speaks this database's protocol. */
    default Optional<String> imitation() {
        return Optional.empty();
    }

    /** Returns a query for the session's role if it has changed to one that cannot end its user's sessions. */
    default Optional<String> roleThatCannotEndSessions() {
        return Optional.empty();
    }

    /** Sets the JDBC isolation level of the next transaction, and returns the step that restores the old level. */
    default Jdbc.Cleanup isolate(Connection connection, int level) throws SQLException {
        int original = connection.getTransactionIsolation();
        connection.setTransactionIsolation(level);
        return () -> connection.setTransactionIsolation(original);
    }

    /**
     * Returns the statement that stores an epoch in the session variable that guards read. The epoch is its only
     * parameter.
     */
    String presentEpoch();

    /** Returns the statement that undoes {@link #presentEpoch()}. */
    String withdrawEpoch();

    /**
     * As {@link #presentEpoch()}, but the value lasts only until the transaction ends. Empty if the database has only
     * session variables.
     */
    default Optional<String> presentEpochLocally() {
        return Optional.empty();
    }

    /** Whether a connection that is not in auto-commit mode has uncommitted writes or holds locks. */
    boolean hasOpenTransaction(Connection connection) throws SQLException;

    /** Inserts a row unless its key exists, and returns whether it did. */
    default boolean insertIfAbsent(Connection connection, String insert, Object... parameters) throws SQLException {
        try {
            return Jdbc.update(connection, insertIfAbsent(insert.strip()), parameters) > 0;
        } catch (SQLException e) {
            if (isDuplicateKey(e)) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Makes the server end this session if its transaction is idle for this many seconds. Only for the runtime's own
     * short transactions, which are idle only if the process is paused.
     *
     * @return the step that removes the limit after the transaction
     */
    default Jdbc.Cleanup limitIdleTime(Connection connection, int seconds) throws SQLException {
        return () -> {};
    }
}
