package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Dialect.CommitMode;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnConnection;
import dev.fencing.runtime.internal.jdbc.Pools;
import dev.fencing.runtime.internal.jdbc.PostgreSqlDriver;
import dev.fencing.runtime.internal.jdbc.Resets;
import dev.fencing.runtime.internal.jdbc.Trait;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The connection below a wrapper, and what is known about its session. After SQL that may have changed the transaction
 * mode, the server is asked instead of the driver. Not thread-safe.
 */
final class Session {
    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.FencingDataSource");

    private final Connection connection;
    private final Optional<DataSource> source;
    private final ConnectionSettings settings = new ConnectionSettings();
    private @Nullable Dialect dialect;
    private boolean isInDoubt;

    /** While in doubt, the mode that was chosen through JDBC, and in which the pool believes the connection to be. */
    private boolean isAutoCommitByJdbc;

    private volatile boolean isAbandoned;

    /** @param source the pool that has lent the connection, if that is known */
    Session(Connection connection, Optional<DataSource> source) {
        this.connection = connection;
        this.source = source;
    }

    Optional<DataSource> source() {
        return source;
    }

    Connection connection() {
        return connection;
    }

    ConnectionSettings settings() {
        return settings;
    }

    boolean isSupported() throws SQLException {
        return dialect != null || Dialect.isSupported(connection);
    }

    Dialect dialect() throws SQLException {
        if (dialect == null) {
            dialect = Dialect.of(connection);
        }
        return dialect;
    }

    boolean has(Trait trait) throws SQLException {
        return dialect().has(trait);
    }

    /** Call before a call that may change the transaction mode behind the driver's back. */
    void doubt() throws SQLException {
        if (!isInDoubt) {
            isAutoCommitByJdbc = connection.getAutoCommit();
            isInDoubt = true;
        }
    }

    /** Returns the call with {@link #doubt} before it. */
    JdbcCall doubting(JdbcCall call) {
        return () -> {
            doubt();
            return call.proceed();
        };
    }

    boolean isInDoubt() {
        return isInDoubt;
    }

    void setAutoCommit(boolean autoCommit) throws SQLException {
        connection.setAutoCommit(autoCommit);
        isAutoCommitByJdbc = autoCommit;
    }

    /** Whether the next statement would not commit by itself. PostgreSQL's answer takes no round trip. */
    boolean isInTransaction() throws SQLException {
        if (!isInDoubt && !has(Trait.REPORTS_TRANSACTION_STATE)) {
            return !connection.getAutoCommit();
        }
        CommitMode mode = dialect().commitMode(connection);
        isInDoubt &= mode != (isAutoCommitByJdbc ? CommitMode.AUTO_COMMIT : CommitMode.MANUAL);
        return mode != CommitMode.AUTO_COMMIT;
    }

    Sending.Mode mode() throws SQLException {
        if (isInTransaction()) {
            return Sending.Mode.IN_TRANSACTION;
        }
        if (!connection.getAutoCommit()) {
            return Sending.Mode.AUTO_COMMIT_BY_SQL;
        }
        return has(Trait.READ_ONLY_FLAG_NEEDS_TRANSACTION) && connection.isReadOnly()
                ? Sending.Mode.AUTO_COMMIT_READ_ONLY
                : Sending.Mode.AUTO_COMMIT;
    }

    /** Whether SQL has turned auto-commit off or begun a transaction, which the pool therefore would not end. */
    boolean isInTransactionBySql() throws SQLException {
        return isInDoubt && isAutoCommitByJdbc && isInTransaction();
    }

    boolean hasBegun() throws SQLException {
        return isInTransaction() && dialect().hasBegun(connection);
    }

    @Nullable
    Object commit() throws SQLException {
        connection.commit();
        return null;
    }

    void rollBack() throws SQLException {
        if (connection.getAutoCommit()) {
            Jdbc.execute(connection, "ROLLBACK");
        } else {
            connection.rollback();
        }
    }

    /**
     * Changes the session's settings without beginning a transaction for the application. On PostgreSQL, a rollback of
     * that transaction would undo the change, and its snapshot would be taken too early.
     */
    <T> T change(Jdbc.Work<T> work) throws SQLException {
        boolean commits = has(Trait.TRANSACTIONAL_SETTINGS) && !connection.getAutoCommit() && !hasBegun();
        T result = work.run(connection);
        if (commits) {
            connection.commit();
        }
        return result;
    }

    /**
     * As {@link #change}, for a question that another engine with the same protocol may refuse. Returns empty if the
     * server has refused it and the session is unharmed. The pool is bypassed, since it may discard the connection for
     * that.
     */
    <T> Optional<T> ask(Jdbc.Work<T> question) throws SQLException {
        boolean failureAborts = has(Trait.TRANSACTIONAL_SETTINGS) && isInTransaction();
        boolean hasBegun = failureAborts && hasBegun();
        try {
            return Optional.of(change(own -> question.run(driver())));
        } catch (SQLException e) {
            if (hasBegun || Failures.mayHaveTakenEffect(e)) {
                throw e;
            }
            if (failureAborts) {
                connection.rollback();
            }
            change(own -> Jdbc.exists(own, "SELECT 1")); // A session that answers nothing has refused nothing.
            return Optional.empty();
        }
    }

    Connection driver() throws SQLException {
        // Asking a wrapper for the driver's connection would tell it to expect unseen writes.
        return Jdbc.unwrap(connection, OwnConnection.Bypassable.class).isPresent()
                ? connection
                : Jdbc.unwrap(connection, Connection.class).orElse(connection);
    }

    /** Runs a statement of auto-commit mode in a transaction, which {@code commit} ends. */
    @Nullable
    Object inOwnTransaction(Jdbc.Cleanup prepare, StatementCall call, Jdbc.Cleanup commit, Jdbc.Cleanup rollback)
            throws SQLException {
        SentStatement healed = healsInAutoCommit(call) ? call.statement() : null;
        connection.setAutoCommit(false);
        Jdbc.Cleanup restore = () -> reset(() -> setAutoCommit(true));
        try (restore) {
            SQLException failure = null;
            Object result = null;
            try {
                prepare.close();
                try {
                    result = healed == null ? call.proceed() : healed.belowPool(call);
                } catch (SQLException e) {
                    failure = e;
                }
                if (healed != null
                        && failure != null
                        && PostgreSqlDriver.isOutdatedPlan(failure)
                        && !connection.isClosed()) {
                    // The server has refused the statement without running it, and the transaction has no other.
                    rollback.close();
                    prepare.close();
                    try {
                        result = call.proceed();
                        failure = null;
                    } catch (SQLException e) {
                        failure = e;
                    }
                }
            } catch (SQLException | RuntimeException | Error e) {
                reset(rollback);
                throw e;
            }
            if (failure == null) {
                commit.close();
                return result;
            }
            // Auto-commit keeps what the server has not undone, such as the other rows of a batch, or an update that
            // the driver then refuses as a query.
            try {
                if (!isAbandoned) {
                    commit.close();
                }
            } catch (SQLException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        }
    }

    /** Outside a transaction, the driver prepares a single statement again if DDL has changed its result type. */
    private boolean healsInAutoCommit(StatementCall call) throws SQLException {
        StatementKind kind = call.shape(dialect()).kind();
        return has(Trait.REFUSES_OUTDATED_PLANS) && !call.isBatch() && (kind.isPlain() || kind == StatementKind.READ);
    }

    /** Whether the failure may mean that the session is gone. For a batch, MySQL's driver then says only S1009. */
    boolean mayBeEnded(SQLException failure) throws SQLException {
        return Failures.mayHaveTakenEffect(failure) || "S1009".equals(failure.getSQLState()) || connection.isClosed();
    }

    /** Whether closing the connection ends its session. */
    boolean isUnpooled() {
        return Pools.isUnpooled(connection);
    }

    /** Whether the connection was discarded and has already returned to its pool. */
    boolean isAbandoned() {
        return isAbandoned;
    }

    /**
     * Runs a step that restores the session, and discards the connection if it fails. An exception would hide the
     * outcome of the transaction, so none is thrown.
     */
    void reset(Jdbc.Cleanup step) {
        if (isAbandoned) {
            return;
        }
        // Clear the interrupt flag meanwhile: on an interrupted virtual thread, the statement would close the socket.
        boolean wasInterrupted = Thread.interrupted();
        try {
            step.close();
        } catch (SQLException | RuntimeException failure) {
            abandon(failure);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Ends the session below the pool. A pool may ignore an abort while JTA manages the transaction. */
    void abortDriver(Exception cause) {
        try {
            if (!connection.isClosed()) {
                connection.unwrap(Connection.class).abort(Runnable::run);
            }
        } catch (SQLException | RuntimeException e) {
            cause.addSuppressed(e);
        }
    }

    /** Returns the connection at once, since finding out the outcome needs another one and the pool may be full. */
    void abandon(Exception failure) {
        if (isAbandoned) {
            return;
        }
        isAbandoned = true;
        Resets.discard(connection, failure);
        try {
            connection.close();
        } catch (SQLException | RuntimeException e) {
            failure.addSuppressed(e);
        }
        LOGGER.log(Level.DEBUG, "A connection could not be reset after its transaction, and was discarded.", failure);
    }
}
