package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.Resets;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The current transaction of a wrapped connection, with its fence or its declaration as a non-job write, if it has one.
 * However the transaction ends, the session is cleared, or else discarded. Not thread-safe.
 */
final class ProtectedTransaction {
    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.FencingDataSource");
    private static final int VALIDATION_SECONDS = 2;

    private final Connection connection;
    private @Nullable CommitFence fence;

    /** The job for which this class has begun the fence. It is null if a framework owns the fence and its outcome. */
    private @Nullable RunningJob job;

    private @Nullable NonJobFlag declaration;
    private boolean isAbandoned;

    ProtectedTransaction(Connection connection) {
        this.connection = connection;
    }

    boolean isOpen() {
        return fence != null || declaration != null;
    }

    boolean isFenced() {
        return fence != null;
    }

    /** Whether the connection was discarded and has already returned to its pool. */
    boolean isAbandoned() {
        return isAbandoned;
    }

    /**
     * Fences the transaction, unless the database refuses its writes anyway.
     *
     * @param isEmpty whether no statement has run in it, so that it can be begun again
     */
    void fence(RunningJob owner, boolean mayBeReadOnly, boolean isEmpty) throws SQLException {
        if (owner.refusesWrites(connection, mayBeReadOnly)) {
            return;
        }
        owner.requireRunning();
        CommitFence begun = owner.newFence();
        fence = begun;
        job = owner;
        while (true) {
            try {
                begun.begin(connection);
                return;
            } catch (SQLException | RuntimeException failure) {
                if (!isEmpty || !begun.hasOutdatedSnapshot()) {
                    // The transaction keeps its fence, so it cannot commit without a check.
                    throwIfLostSession(failure);
                    throw failure;
                }
                connection.rollback();
                begun.release();
                if (!begun.restart()) {
                    throw failure;
                }
            }
        }
    }

    void adopt(CommitFence begun) {
        if (fence != null) {
            throw new IllegalStateException("This transaction is already fenced by " + fence.token() + ".");
        }
        fence = begun;
    }

    void requireFencedBy(RunningJob current) {
        if (fence != null && !fence.token().equals(current.token())) {
            throw new IllegalStateException("This connection is in a transaction of " + fence.token()
                    + ". Commit it before another job uses the connection.");
        }
    }

    void declareNonJob() throws SQLException {
        if (declaration == null && Dialect.isSupported(connection)) {
            ThreadScope.beforeNonJobWrite();
            declaration = NonJobFlag.set(connection);
        }
    }

    @Nullable
    Object execute(StatementKind kind, JdbcCall call) throws SQLException {
        if (fence == null) {
            return call.proceed();
        }
        try {
            if (fence.mayCommit(kind)) {
                requireRunningJob();
                fence.lockClaim();
            }
            return call.proceed();
        } catch (SQLException failure) {
            throwIfLostSession(failure);
            throw failure;
        }
    }

    @Nullable
    Object commit(JdbcCall call) throws SQLException {
        CommitFence committing = fence;
        if (!isOpen()) {
            return call.proceed();
        }
        if (committing != null && committing.isRunningWork()) {
            return endWithinWork(committing, () -> {
                committing.lockClaim();
                return call.proceed();
            });
        }
        boolean ownsOutcome = job != null;
        Object result;
        try {
            if (committing != null) {
                requireRunningJob();
                committing.checkAtCommit();
            }
            result = call.proceed();
        } catch (SQLException | RuntimeException | Error failure) {
            reset(connection::rollback);
            clear();
            if (committing == null || !ownsOutcome || !committing.resolve(failure)) {
                throw failure;
            }
            return null;
        }
        if (committing != null) {
            committing.afterCommit();
        }
        clear();
        return result;
    }

    @Nullable
    Object rollback(JdbcCall call) throws SQLException {
        if (!isOpen()) {
            return call.proceed();
        }
        if (fence != null && fence.isRunningWork()) {
            return endWithinWork(fence, call);
        }
        // If the rollback fails, the connection is discarded, which rolls back too.
        reset(call::proceed);
        clear();
        return null;
    }

    /**
     * Prepares for a transaction that outlasts {@code close()}, as one does that a library below the wrapper manages
     * and commits later. Such a library may ignore a rollback, so the claim is locked, or else the session is ended.
     */
    void beforeClose() {
        CommitFence open = fence;
        NonJobFlag declared = declaration;
        if (open != null && open.isRunningWork()) {
            // The framework that owns the transaction can no longer clear this session.
            abandon(new SQLException("The application closed the connection of its job's transaction."));
            clear();
        } else if (open != null) {
            reset(() -> {
                try {
                    open.lockClaim();
                } catch (SQLException e) {
                    if (!Failures.isAbortedTransaction(e)) {
                        throw e;
                    }
                }
            });
        } else if (declared != null) {
            declaration = null;
            reset(declared::close);
        }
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

    /** Commits or rolls back on the application's own call, in the middle of a transaction that a framework owns. */
    private @Nullable Object endWithinWork(CommitFence continuing, JdbcCall ending) throws SQLException {
        Jdbc.Cleanup markNext = () -> reset(continuing::markAgain);
        try (markNext) {
            try {
                return ending.proceed();
            } catch (SQLException | RuntimeException | Error failure) {
                reset(connection::rollback);
                throw failure;
            }
        }
    }

    private void requireRunningJob() {
        if (job != null) {
            job.requireRunning();
        }
    }

    /** If a takeover has ended the session, throws the loss of the claim in place of the driver's exception. */
    private void throwIfLostSession(Exception failure) throws SQLException {
        CommitFence lost = fence;
        if (lost != null
                && job != null
                && Failures.mayHaveTakenEffect(failure)
                && !connection.isValid(VALIDATION_SECONDS)) {
            abandon(failure);
            clear();
            boolean unused = lost.resolve(failure);
        }
    }

    private void clear() {
        CommitFence ended = fence;
        NonJobFlag declared = declaration;
        if (ended != null) {
            // A framework's fence sends its statements through this wrapper, which must not begin another for them.
            ThreadScope scope = ThreadScope.unfenced();
            fence = null;
            declaration = null;
            try (scope) {
                ended.stopTracking();
                reset(ended::release);
            }
        }
        if (declared != null) {
            reset(declared::afterTransaction);
        }
        job = null;
        declaration = null;
    }

    /** Returns the connection at once, since finding out the outcome needs another one and the pool may be full. */
    private void abandon(Exception failure) {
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
