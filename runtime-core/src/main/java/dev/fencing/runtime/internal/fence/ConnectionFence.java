package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnConnection;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows the transactions on one connection of a {@code FencingDataSource}. It protects a transaction from its first
 * statement that may write, as the thread's {@link ThreadScope} requires, and gives such a statement a transaction of
 * its own in auto-commit mode. Not thread-safe, like the connection.
 */
public final class ConnectionFence implements OwnConnection.Bypassable {
    /** PostgreSQL's SQLSTATE for a statement such as VACUUM, which cannot run in a transaction and writes no row. */
    private static final String NOT_IN_TRANSACTION = "25001";

    /** PostgreSQL's SQLSTATE for a procedure that tries to commit its caller's transaction. */
    private static final String COMMITS_ITSELF = "2D000";

    /** What has run in the current transaction. */
    private enum Progress {
        EMPTY,
        SETTINGS,
        STATEMENTS
    }

    private final Connection connection;
    private final ConnectionSettings settings = new ConnectionSettings();
    private final ProtectedTransaction transaction;
    private @Nullable ConnectionFence innermost;
    private boolean isBypassed;
    private Progress progress = Progress.EMPTY;

    /** Whether this class has turned auto-commit off, because the application has sent BEGIN as SQL. */
    private boolean isBegunBySql;

    public ConnectionFence(Connection connection) {
        this.connection = connection;
        this.transaction = new ProtectedTransaction(connection);
    }

    /** Returns the fence behind a connection, which may be another library's wrapper. */
    public static Optional<ConnectionFence> of(Connection connection) throws SQLException {
        return Jdbc.unwrap(connection, ConnectionFence.class);
    }

    /**
     * Returns the fence that is closest to the driver. If wrappers are nested, as with a routing DataSource over
     * wrapped pools, only that one acts, because only it sees every commit.
     */
    public ConnectionFence innermost() throws SQLException {
        if (innermost == null) {
            innermost = of(connection).orElse(this);
        }
        return innermost;
    }

    /** Ignores the thread's scope until the returned step is run. For the runtime's own statements. */
    @Override
    public Runnable bypass() {
        isBypassed = true;
        return () -> isBypassed = false;
    }

    /** Lets the open transaction's commit run the claim check of a fence that a framework has begun. */
    public void adopt(CommitFence fence) {
        transaction.adopt(fence);
    }

    public boolean isProtecting() {
        return transaction.isOpen();
    }

    public boolean isFenced() {
        return transaction.isFenced();
    }

    public boolean isAbandoned() {
        return transaction.isAbandoned();
    }

    @Nullable
    public Object execute(Supplier<StatementKind> kind, @Nullable Statement statement, JdbcCall call)
            throws SQLException {
        if (isBegunBySql || transaction.isOpen() || followsScope()) {
            return executeInScope(kind.get(), statement, call);
        }
        progress = Progress.STATEMENTS;
        return call.proceed();
    }

    /** Protects the open transaction now, because the application may write where this class cannot see it. */
    public void expectUnseenWrites() throws SQLException {
        if (followsScope() && !connection.getAutoCommit()) {
            protect(StatementKind.QUERY);
            progress = Progress.STATEMENTS;
        }
    }

    @Nullable
    public Object commit(JdbcCall call) throws SQLException {
        return end(() -> transaction.commit(call));
    }

    @Nullable
    public Object rollback(JdbcCall call) throws SQLException {
        return end(() -> transaction.rollback(call));
    }

    /** Turning auto-commit on commits the open transaction, so that commit is made here, with its check. */
    public void setAutoCommit(boolean autoCommit) throws SQLException {
        isBegunBySql = false;
        if (autoCommit && transaction.isOpen()) {
            commit(this::commitConnection);
        }
        if (!isAbandoned()) {
            if (connection.getAutoCommit() != autoCommit) {
                progress = Progress.EMPTY;
            }
            connection.setAutoCommit(autoCommit);
        }
    }

    public void setIsolation(int level) throws SQLException {
        // On H2, changing the level commits.
        transaction.execute(StatementKind.OTHER, () -> {
            connection.setTransactionIsolation(level);
            return null;
        });
        settings.isolation(level);
    }

    public void setReadOnly(boolean isReadOnly) throws SQLException {
        connection.setReadOnly(isReadOnly);
        settings.readOnly(isReadOnly);
    }

    /** Rolls back a fenced transaction that is still open, since a pool or driver might commit it. */
    public void close() throws SQLException {
        transaction.beforeClose();
        if (transaction.isOpen() || isBegunBySql) {
            rollback(this::rollBackConnection);
        }
        if (!isAbandoned()) {
            connection.close();
        }
    }

    private boolean followsScope() throws SQLException {
        return ThreadScope.isOpen() && !isBypassed && equals(innermost());
    }

    private @Nullable Object executeInScope(StatementKind kind, @Nullable Statement statement, JdbcCall call)
            throws SQLException {
        if (kind == StatementKind.COMMIT) {
            return commit(call);
        }
        if (kind == StatementKind.ROLLBACK) {
            return rollback(call);
        }
        if (connection.getAutoCommit()) {
            if (!needsTransaction(kind)) {
                return call.proceed();
            }
            connection.setAutoCommit(false);
            progress = Progress.EMPTY;
            if (kind != StatementKind.BEGIN) {
                return executeAlone(kind, statement, call);
            }
            isBegunBySql = true;
        }
        if (followsScope()) {
            protect(kind);
        }
        if (kind == StatementKind.SETTING || kind == StatementKind.BEGIN) {
            settings.changedBySql();
            progress = progress == Progress.EMPTY ? Progress.SETTINGS : progress;
        } else {
            progress = Progress.STATEMENTS;
        }
        return transaction.execute(kind, call);
    }

    /** Whether a statement in auto-commit mode must be run in a transaction that this class begins. */
    private boolean needsTransaction(StatementKind kind) throws SQLException {
        if (!kind.mayWrite() && kind != StatementKind.BEGIN) {
            return false;
        }
        Optional<RunningJob> job = ThreadScope.currentJob();
        // A non-job writer's query is left alone: it may stream its result, and guards refuse it if it does write.
        return job.isPresent()
                ? job.get().isCheckableOn(connection)
                : kind != StatementKind.QUERY && ThreadScope.isNonJobWriter() && Dialect.isSupported(connection);
    }

    private void protect(StatementKind kind) throws SQLException {
        Optional<RunningJob> job = ThreadScope.currentJob();
        if (job.isEmpty()) {
            if (kind.mayWrite() && ThreadScope.isNonJobWriter()) {
                transaction.declareNonJob();
            }
        } else if (transaction.isFenced()) {
            if (kind.mayWrite()) {
                transaction.requireFencedBy(job.get());
            }
        } else if (kind.mayWrite()
                ? job.get().isCheckableOn(connection)
                : kind == StatementKind.READ
                        && progress != Progress.STATEMENTS
                        && job.get().mustLockFirst(connection, settings)) {
            transaction.fence(job.get(), settings.mayBeReadOnly(), progress == Progress.EMPTY);
        }
    }

    /** Runs a statement of auto-commit mode in the transaction that was just begun, and commits it. */
    private @Nullable Object executeAlone(StatementKind kind, @Nullable Statement statement, JdbcCall call)
            throws SQLException {
        Jdbc.Cleanup restoreAutoCommit = () -> transaction.reset(() -> connection.setAutoCommit(true));
        try (restoreAutoCommit) {
            try {
                protect(kind);
                Object result = executeAndKeepBatch(kind, statement, call);
                commit(this::commitConnection);
                return result;
            } catch (SQLException | RuntimeException | Error failure) {
                transaction.reset(() -> rollback(this::rollBackConnection));
                throw failure;
            }
        } catch (SQLException failure) {
            String state = failure.getSQLState();
            if (!NOT_IN_TRANSACTION.equals(state) && !(COMMITS_ITSELF.equals(state) && ThreadScope.isNonJobWriter())) {
                throw failure;
            }
        }
        return call.proceed();
    }

    private @Nullable Object executeAndKeepBatch(StatementKind kind, @Nullable Statement statement, JdbcCall call)
            throws SQLException {
        try {
            return transaction.execute(kind, () -> withWholeResult(statement, call));
        } catch (BatchUpdateException failure) {
            // In auto-commit mode, the other statements of the batch would have been committed. PostgreSQL has aborted
            // the transaction instead, as it does with a batch in that mode.
            try {
                commit(this::commitConnection);
            } catch (SQLException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        }
    }

    /** Makes the driver fetch the whole result, because a cursor or stream would not outlast the commit. */
    private static @Nullable Object withWholeResult(@Nullable Statement statement, JdbcCall call) throws SQLException {
        int fetchSize = statement == null ? 0 : statement.getFetchSize();
        if (statement == null || fetchSize == 0) {
            return call.proceed();
        }
        statement.setFetchSize(0);
        Jdbc.Cleanup restore = () -> statement.setFetchSize(fetchSize);
        try (restore) {
            return call.proceed();
        }
    }

    private @Nullable Object end(JdbcCall ending) throws SQLException {
        try {
            Object result = ending.proceed();
            progress = Progress.EMPTY;
            return result;
        } finally {
            if (isBegunBySql) {
                isBegunBySql = false;
                transaction.reset(() -> connection.setAutoCommit(true));
            }
        }
    }

    private @Nullable Object commitConnection() throws SQLException {
        connection.commit();
        return null;
    }

    private @Nullable Object rollBackConnection() throws SQLException {
        connection.rollback();
        return null;
    }
}
