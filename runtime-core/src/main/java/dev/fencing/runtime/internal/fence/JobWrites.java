package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.PostgreSqlDriver;
import dev.fencing.runtime.internal.jdbc.Trait;
import dev.fencing.runtime.internal.renewal.KeptClaim;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Fences what jobs send on one connection. There are two cases. If the wrapper sees the commit, as that of a
 * transaction or of one plain statement in auto-commit mode, the {@link ProtectedTransaction} checks the claim in that
 * transaction. Otherwise the {@link ProtectedSession} marks the session, and the call is sent as it is. {@link Sending}
 * chooses. Not thread-safe.
 */
final class JobWrites {
    private static final String HAS_NOT_WRITTEN = "SELECT 1 WHERE txid_current_if_assigned() IS NULL";

    private final Session session;
    private final Connection connection;
    private final ProtectedSession marks;
    private final ProtectedTransaction transaction;

    /** The job that has read in the open transaction without fencing it. */
    private @Nullable RunningJob reader;

    /** The job that has got an object of the driver, through which it can write at any time. */
    private @Nullable RunningJob unseenWriter;

    /** Whether the wrapper's own statements have followed the application's last one. */
    private boolean hasHiddenDiagnostics;

    JobWrites(Session session) {
        this.session = session;
        this.connection = session.connection();
        this.marks = new ProtectedSession(session);
        this.transaction = new ProtectedTransaction(session, marks::presentAgain);
    }

    /** Whether calls must come here even from outside a job. */
    boolean isActive() {
        return transaction.isFenced() || marks.job().isPresent() || reader != null || unseenWriter != null;
    }

    ProtectedTransaction transaction() {
        return transaction;
    }

    /** @param job the thread's innermost job whose claim this connection can check */
    @Nullable
    Object execute(Optional<RunningJob> job, StatementCall call) throws SQLException {
        SqlShape sql = call.shape(session.dialect());
        if (sql.readsDiagnostics() && hasHiddenDiagnostics) {
            throw Refusals.diagnostics();
        }
        hasHiddenDiagnostics = false;
        return switch (sql.kind()) {
            case SETTING -> {
                session.settings().changedBySql();
                yield transaction.execute(call);
            }
            case BEGIN -> {
                session.settings().changedBySql();
                yield session.has(Trait.IMPLICIT_COMMITS)
                        ? mayCommit(session.doubting(call))
                        : session.doubting(call).proceed();
            }
            case COMMIT -> commit(call, false);
            case ENDING -> mayCommit(session.doubting(call));
            case ROLLBACK -> rollback(call);
            case ROLLBACK_TO_SAVEPOINT -> rollbackToSavepoint(call);
            case LOCK -> job.isPresent() ? lockTable(job.get(), call) : transaction.execute(call);
            case READ, LOCKING_READ -> read(job, sql, call);
            case QUERY, WRITE, OTHER, SCRIPT ->
                job.isPresent() ? write(job.get(), sql, sql.kind(), call) : writeOutsideJob(sql.kind(), call);
        };
    }

    /**
     * Protects whatever the job may write through an object of the driver. Returns false if only the commits that it
     * makes through the wrapper can be checked.
     */
    boolean expectUnseenWrites(RunningJob job, boolean checksAgain) throws SQLException {
        if (job.equals(unseenWriter) && !checksAgain) {
            return marks.job().isPresent();
        }
        unseenWriter = job;
        try {
            boolean isMarked = marks.protect(job);
            if (!isMarked && session.isInTransaction()) {
                transaction.fence(job);
            } else if (!isMarked) {
                job.claim().execution().orElseThrow().throwIfCancelled();
            }
            session.doubt();
            return isMarked;
        } catch (SQLException e) {
            if (Failures.isAbortedTransaction(e)) {
                return false; // the session is marked after the rollback
            }
            throw e;
        }
    }

    /** @param isJdbcCommit whether the call is {@code commit()}, and not SQL */
    @Nullable
    Object commit(JdbcCall call, boolean isJdbcCommit) throws SQLException {
        try {
            fenceBeforeCommit(isJdbcCommit);
        } catch (SQLException | RuntimeException failure) {
            if (failure instanceof SQLException e && Failures.isAbortedTransaction(e)) {
                return rollback(call); // PostgreSQL answers the commit of a failed transaction with a rollback
            }
            session.reset(() -> rollback(this::rollBackSession));
            throw failure;
        }
        Object result = transaction.commit(call, isJdbcCommit);
        marks.releaseEnded();
        return result;
    }

    /** Makes a call that writes nothing itself, and that may or may not end the transaction. */
    @Nullable
    Object mayCommit(JdbcCall call) throws SQLException {
        try {
            fenceBeforeCommit(false);
            transaction.lock();
        } catch (SQLException e) {
            if (!Failures.isAbortedTransaction(e)) {
                throw e;
            }
        }
        transaction.mayHaveEnded();
        return transaction.execute(call);
    }

    @Nullable
    Object rollback(JdbcCall call) throws SQLException {
        reader = null;
        Object result = transaction.rollback(call);
        marks.releaseEnded();
        marks.afterTransaction();
        protectUnseenWriter();
        return result;
    }

    @Nullable
    Object rollbackToSavepoint(JdbcCall call) throws SQLException {
        Object result = transaction.rollbackToSavepoint(call);
        marks.afterRollbackToSavepoint();
        protectUnseenWriter();
        return result;
    }

    /** Whether the open transaction may have a job's writes. */
    boolean mayHaveUncommittedWrites() throws SQLException {
        return (transaction.isFenced() || marks.job().isPresent()) && session.hasBegun();
    }

    /** Rolls back what the job has left uncommitted, and clears the session. */
    void close() {
        session.reset(() -> {
            forgetEndedTransaction();
            fenceUnseenWrites();
        });
        transaction.close();
        marks.release();
        reader = null;
        unseenWriter = null;
    }

    /** The session could not be marked while its transaction was aborted. */
    private void protectUnseenWriter() {
        RunningJob writer = unseenWriter;
        if (marks.job().isEmpty() && writer != null && !writer.hasEnded()) {
            session.reset(() -> marks.protect(writer));
        }
    }

    private @Nullable Object read(Optional<RunningJob> job, SqlShape sql, StatementCall call) throws SQLException {
        if (transaction.isFenced() && !session.isInDoubt() && !connection.getAutoCommit()) {
            transaction.mark();
            return transaction.execute(call);
        }
        if (job.isEmpty()) {
            return transaction.execute(call);
        }
        RunningJob current = job.get();
        boolean locks = sql.kind() == StatementKind.LOCKING_READ;
        boolean isFirst = reader == null && current.claim().sessions().mayFailOnChangedRows();
        if ((locks || isFirst) && !sql.readsDiagnostics() && session.isInTransaction()) {
            if (locks || current.mustLockFirst(connection, session.settings())) {
                transaction.fence(current);
                return transaction.execute(call);
            }
            reader = current;
        }
        return callsWritingFunction(current, sql)
                ? write(current, sql, StatementKind.QUERY, call)
                : cancellable(current, call);
    }

    /** A plain read does not mark its session, so no other worker can end it. It may still hold a table's lock. */
    private @Nullable Object cancellable(RunningJob job, StatementCall call) throws SQLException {
        Statement query = Objects.requireNonNull(call.statement()).receiver();
        List<Runnable> ends = job.withEnclosing().stream()
                .map(each ->
                        each.claim().execution().orElseThrow().cancellation().cancelsMeanwhile(query))
                .toList();
        try {
            return transaction.execute(call);
        } finally {
            ends.forEach(Runnable::run);
        }
    }

    private boolean callsWritingFunction(RunningJob job, SqlShape sql) throws SQLException {
        Jdbc.Work<Boolean> ask =
                on -> UserFunctions.mayWrite(on, session.dialect(), sql.calls(), job.functionsChangedAt());
        KeptClaim kept = job.claim().execution().orElseThrow();
        // A query in the session would replace the diagnostics that this one asks for.
        return sql.readsDiagnostics() ? kept.onOtherConnection(kept.lease(), ask) : ask.run(connection);
    }

    /** Above READ COMMITTED, marking the transaction would take its snapshot before the lock is granted. */
    private @Nullable Object lockTable(RunningJob job, JdbcCall call) throws SQLException {
        if (session.isInTransaction()) {
            if (connection.getTransactionIsolation() <= Connection.TRANSACTION_READ_COMMITTED) {
                transaction.fence(job);
            } else if (!session.hasBegun()) {
                marks.protect(job);
            }
        }
        return transaction.execute(call);
    }

    private @Nullable Object write(RunningJob job, SqlShape sql, StatementKind kind, StatementCall call)
            throws SQLException {
        if (!kind.isPlain()) {
            job.mayHaveChangedFunctions();
        }
        // Asking for the session's mode would replace the diagnostics.
        if (sql.readsDiagnostics() && marks.job().isPresent() && marks.protect(job)) {
            return marks.execute(call);
        }
        Sending.Mode mode = mode();
        if (mode != Sending.Mode.IN_TRANSACTION) {
            forgetEndedTransaction();
        }
        Sending way = Sending.choose(kind, sql.wrapping(), call.form(), mode, true, session.dialect());
        if (way == Sending.MARKED_SESSION && !protect(job, call)) {
            way = Sending.choose(kind, sql.wrapping(), call.form(), mode, false, session.dialect());
        }
        return send(way, job, kind, call);
    }

    /** After a script, this asks the server, and a takeover may have ended the session since then. */
    private Sending.Mode mode() throws SQLException {
        try {
            return session.mode();
        } catch (SQLException failure) {
            marks.throwIfLost(failure);
            throw failure;
        }
    }

    private @Nullable Object send(Sending way, RunningJob job, StatementKind kind, StatementCall call)
            throws SQLException {
        return switch (way) {
            case IN_TRANSACTION -> {
                transaction.fence(job);
                yield transaction.execute(call);
            }
            case BEFORE_THE_MARK -> transaction.fenceAfter(job, call);
            case OWN_TRANSACTION -> alone(job, kind, call.through(() -> transaction.execute(call.whole())));
            case MARKED_SESSION -> {
                transaction.mayHaveEnded();
                reader = null;
                yield marks.execute(kind.isPlain() ? call : session.doubting(call));
            }
            case LOCKED_FIRST -> {
                transaction.fence(job);
                yield checkBefore(call);
            }
            case LOCKED_FIRST_IN_OWN_TRANSACTION -> alone(job, kind, call.through(() -> checkBefore(call.whole())));
            case UNFENCED -> {
                job.claim().execution().orElseThrow().throwIfCancelled();
                yield call.proceed();
            }
            case REFUSED -> throw Refusals.ownTransactions(null);
        };
    }

    /** In a failed transaction, marking fails as the call would. A batch must report that in its own way. */
    private boolean protect(RunningJob job, StatementCall call) throws SQLException {
        transaction.requireFencedBy(job);
        try {
            return marks.protect(job);
        } catch (SQLException e) {
            throw call.isBatch() && Failures.isAbortedTransaction(e)
                    ? new BatchUpdateException(e.getMessage(), e.getSQLState(), new int[0], e)
                    : e;
        }
    }

    /** A transaction that has a job's writes stays fenced. Any other is left alone. */
    private @Nullable Object writeOutsideJob(StatementKind kind, JdbcCall call) throws SQLException {
        reader = null;
        forgetEndedTransaction();
        if (marks.job().isPresent() && (unseenWriter == null || unseenWriter.hasEnded()) && !session.hasBegun()) {
            marks.release();
        }
        if (kind.cannotCommit(session.dialect())) {
            transaction.mark();
            return transaction.execute(call);
        }
        fenceUnseenWrites();
        return checkBefore(call);
    }

    /** Locks the claims before a call that may commit. This protects the writes up to its first commit. */
    private @Nullable Object checkBefore(JdbcCall call) throws SQLException {
        transaction.lock();
        transaction.mayHaveEnded();
        return transaction.execute(session.doubting(call));
    }

    private @Nullable Object alone(RunningJob job, StatementKind kind, StatementCall call) throws SQLException {
        hasHiddenDiagnostics = true;
        try {
            return session.inOwnTransaction(
                    () -> transaction.fence(job),
                    call,
                    () -> transaction.commit(session::commit, true),
                    () -> transaction.rollback(this::rollBackSession));
        } catch (SQLException e) {
            throw kind.isPlain() ? e : Refusals.explain(e);
        }
    }

    private void forgetEndedTransaction() throws SQLException {
        if (transaction.isFenced() && !transaction.isAdopted() && !session.isInTransaction()) {
            transaction.clear();
        }
    }

    private void fenceBeforeCommit(boolean mayCommit) throws SQLException {
        RunningJob hasRead = reader;
        reader = null;
        forgetEndedTransaction();
        fenceUnseenWrites();
        if (!transaction.isFenced() && hasRead != null && !hasRead.hasEnded() && hasWritten(mayCommit)) {
            transaction.fence(hasRead);
        }
    }

    /** Fences the open transaction if it may have writes that the wrapper has not seen. */
    private void fenceUnseenWrites() throws SQLException {
        if (unseenWriter != null && unseenWriter.hasEnded()) {
            unseenWriter = null;
        }
        RunningJob writer = marks.job().orElse(unseenWriter);
        if (writer != null
                && !transaction.isFenced()
                && ((session.has(Trait.REPORTS_TRANSACTION_STATE) || writer.hasEnded())
                        ? session.hasBegun()
                        : session.isInTransaction())) {
            transaction.fence(writer);
        }
    }

    /**
     * Asks PostgreSQL whether the transaction has written after all, as through a view or a large object. If it has
     * not, this may commit it, which saves the round trip.
     */
    private boolean hasWritten(boolean mayCommit) throws SQLException {
        if (!session.has(Trait.REPORTS_WRITES) || !session.hasBegun()) {
            return false;
        }
        return (mayCommit && PostgreSqlDriver.commitsAtOnce(connection))
                ? GuardedSql.attempt(connection, session.dialect(), GuardedSql.requireRow(HAS_NOT_WRITTEN), true)
                        .isPresent()
                : !Jdbc.exists(connection, HAS_NOT_WRITTEN);
    }

    private @Nullable Object rollBackSession() throws SQLException {
        session.rollBack();
        return null;
    }
}
