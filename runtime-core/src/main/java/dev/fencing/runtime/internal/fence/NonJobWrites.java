package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.fence.SqlShape.Wrapping;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnConnection;
import dev.fencing.runtime.internal.jdbc.PostgreSqlDriver;
import dev.fencing.runtime.internal.jdbc.Trait;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Declares a non-job writer's statements on one connection to the guards. On PostgreSQL the flag belongs to the
 * transaction where it can, which is safe behind PgBouncer. Otherwise it belongs to the session, and is cleared when
 * the transaction ends, other code writes, or the connection is closed. Not thread-safe.
 */
final class NonJobWrites {

    /** Unlike a query, this takes no snapshot. */
    private static final String SET_LOCAL = "SET LOCAL fencing.non_job = 'on'";

    /** Selects nothing behind a proxy, and otherwise whether the flag was set before. */
    private static final String SET_SESSION = """
            SELECT CASE WHEN current_setting('fencing.non_job', true) = 'on' THEN 1 ELSE 0 END,
                   length(set_config('fencing.non_job', 'on', false))
             WHERE pg_backend_pid() = ?
            """;

    private static final String CLEAR_SESSION = "SET fencing.non_job = ''";

    /** A flag that the application has set itself is left to the application. */
    private static final String SAVE_VARIABLE = "SET @fencing_non_job_before = @fencing_non_job";

    private static final String CLEAR_VARIABLE =
            "SET @fencing_non_job = CASE WHEN @fencing_non_job_before = 1 THEN @fencing_non_job END";

    /** If the catalogue's answer is outdated, a guard refuses the write. Nothing is lost in silence. */
    private static final Duration FUNCTIONS_TRUSTED_FOR = Duration.ofMinutes(1);

    /**
     * The driver's connections that have returned to their pool in a transaction which SQL began. The flag cannot be
     * cleared for good before that ends, so a later borrower does it.
     */
    private static final Set<Connection> TO_CLEAR =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private static volatile boolean hasAnyToClear;

    private final Session session;
    private final Connection connection;
    private boolean isSetInTransaction;
    private boolean isSetInSession;
    private boolean mustClear;
    private boolean isUnwrapped;

    NonJobWrites(Session session) {
        this.session = session;
        this.connection = session.connection();
        if (hasAnyToClear) {
            session.reset(() -> mustClear =
                    Jdbc.unwrap(connection, OwnConnection.Bypassable.class).isEmpty()
                            && Jdbc.unwrap(connection, Connection.class)
                                    .filter(TO_CLEAR::remove)
                                    .isPresent());
        }
    }

    boolean isActive() {
        return isSetInTransaction || mustClear || isUnwrapped;
    }

    /** Sends a statement of a non-job writer. */
    @Nullable
    Object execute(StatementCall call) throws SQLException {
        SqlShape sql = call.shape(session.dialect());
        if (!sql.kind().mayWrite() && !callsWritingFunction(sql)) {
            return follow(sql.kind(), call);
        }
        ThreadScope.beforeNonJobWrite();
        if (!isTransactional()) {
            setInSession();
            return call.proceed();
        }
        Sending.Mode mode = session.mode();
        boolean isInTransaction = mode == Sending.Mode.IN_TRANSACTION;
        boolean mayEnd = sql.kind() == StatementKind.SCRIPT && sql.wrapping() != Wrapping.MUST_COME_FIRST;
        boolean isSeen = isInTransaction
                ? !mayEnd
                : mode == Sending.Mode.AUTO_COMMIT
                        && !call.isBatch()
                        && sql.kind() != StatementKind.OTHER
                        && sql.kind() != StatementKind.SCRIPT;
        if (isSetInSession || (!isSeen && setInSession())) {
            return call.proceed();
        }
        if (isInTransaction) {
            setInTransaction();
            return follow(sql.kind(), call);
        }
        if (sql.wrapping() != Wrapping.POSSIBLE && sql.wrapping() != Wrapping.MUST_COME_FIRST) {
            return call.proceed(); // a guard refuses it if it writes a protected table
        }
        try {
            return session.inOwnTransaction(
                    () -> Jdbc.execute(connection, SET_LOCAL),
                    call.through(call.whole()),
                    session::commit,
                    session::rollBack);
        } catch (SQLException e) {
            throw isSeen ? e : Refusals.explain(e);
        }
    }

    /** Sends a statement of other code. A transaction that was declared stays so until it ends. */
    @Nullable
    Object executeOther(StatementCall call) throws SQLException {
        return follow(call.shape(session.dialect()).kind(), call);
    }

    /** Called before other code sends a statement, and before a job's fence begins a transaction for it. */
    void beforeOther(StatementCall call) throws SQLException {
        if ((isUnwrapped || connection.getAutoCommit())
                && !call.shape(session.dialect()).readsDiagnostics()) {
            clearSession();
        }
    }

    /** Declares whatever the writer may send through an object of the driver. Returns false if that is not possible. */
    boolean expectUnseenWrites() throws SQLException {
        isUnwrapped = true;
        boolean isDeclared = setInSession();
        if (!isDeclared && session.isInTransaction()) {
            setInTransaction();
        }
        return isDeclared;
    }

    void afterTransaction() {
        isSetInTransaction = false;
        if (!keepDeclared()) {
            clearSession();
        }
    }

    void afterRollbackToSavepoint() {
        isSetInTransaction = false;
        keepDeclared();
    }

    void close() {
        session.reset(() -> {
            // The pool's rollback would undo the clearing.
            if (mustClear && isTransactional() && !connection.getAutoCommit()) {
                connection.rollback();
            }
        });
        clearSession();
        isSetInTransaction = false;
        isUnwrapped = false;
        if (mustClear) {
            hasAnyToClear = true;
            session.reset(() -> TO_CLEAR.add(connection.unwrap(Connection.class)));
        }
    }

    private @Nullable Object follow(StatementKind kind, JdbcCall call) throws SQLException {
        try {
            return call.proceed();
        } finally {
            isSetInTransaction &= !endsSetting(kind);
            if (kind == StatementKind.COMMIT || kind == StatementKind.ROLLBACK) {
                afterTransaction();
            } else if (endsSetting(kind)) {
                keepDeclared();
            }
        }
    }

    /**
     * Returns whether the writer has an object of the driver, and if so sets the flag again. A rollback may have undone
     * it, or an aborted transaction may have kept it from being set.
     */
    private boolean keepDeclared() {
        boolean mayWriteUnseen = isUnwrapped && ThreadScope.isNonJobWriter();
        if (mayWriteUnseen) {
            session.reset(() -> {
                if (!connection.isClosed()) {
                    setInSession();
                }
            });
        }
        return mayWriteUnseen;
    }

    private boolean isTransactional() throws SQLException {
        return session.has(Trait.TRANSACTIONAL_SETTINGS);
    }

    private static boolean endsSetting(StatementKind kind) {
        return kind == StatementKind.COMMIT
                || kind == StatementKind.ROLLBACK
                || kind == StatementKind.ROLLBACK_TO_SAVEPOINT
                || kind == StatementKind.ENDING
                || kind == StatementKind.SCRIPT;
    }

    private boolean callsWritingFunction(SqlShape sql) throws SQLException {
        return !sql.readsDiagnostics()
                && UserFunctions.mayWrite(
                        connection,
                        session.dialect(),
                        sql.calls(),
                        System.nanoTime() - FUNCTIONS_TRUSTED_FOR.toNanos());
    }

    private void setInTransaction() throws SQLException {
        if (!isSetInTransaction || !session.hasBegun()) {
            try {
                Jdbc.execute(connection, SET_LOCAL);
                isSetInTransaction = true;
            } catch (SQLException e) {
                if (!Failures.isAbortedTransaction(e)) {
                    throw e;
                }
            }
        }
    }

    /** Returns false if the session may be shared with other clients. */
    private boolean setInSession() throws SQLException {
        if (isSetInSession) {
            return true;
        }
        if (!isTransactional()) {
            Jdbc.execute(
                    connection,
                    SAVE_VARIABLE + (session.has(Trait.SETS_SEVERAL_VARIABLES) ? ", " : "; SET ")
                            + "@fencing_non_job = 1");
            isSetInSession = true;
            mustClear = true;
            return true;
        }
        OptionalInt process = PostgreSqlDriver.processId(connection);
        boolean hasBegun = session.hasBegun();
        List<Long> before;
        try {
            before = process.isEmpty()
                    ? List.of()
                    : session.change(own -> Jdbc.numbers(own, SET_SESSION, process.getAsInt()));
        } catch (SQLException e) {
            if (Failures.isAbortedTransaction(e)) {
                return true; // the call fails in the same way, or ends the transaction
            }
            throw e;
        }
        mustClear |= !before.isEmpty() && (hasBegun || before.get(0) == 0);
        // A rollback may undo a setting that was made in a transaction.
        isSetInSession = !before.isEmpty() && !hasBegun;
        return !before.isEmpty();
    }

    /** On PostgreSQL, a rollback would undo this, so it waits until no transaction is open. */
    private void clearSession() {
        if (!mustClear) {
            return;
        }
        session.reset(() -> {
            if (connection.isClosed()) {
                mustClear = false; // the pool has discarded the session
            } else if (!isTransactional() || !session.hasBegun()) {
                mustClear = false;
                isSetInSession = false;
                session.change(own -> {
                    Jdbc.execute(own, isTransactional() ? CLEAR_SESSION : CLEAR_VARIABLE);
                    return true;
                });
            }
        });
    }
}
