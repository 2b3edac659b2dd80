package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The current transaction of a wrapped connection, with its fence if it has one. However the transaction ends, the
 * session is cleared, or else discarded. Not thread-safe.
 */
final class ProtectedTransaction {
    private static final int VALIDATION_SECONDS = 2;

    private final Session session;
    private final Runnable afterClear;
    private @Nullable CommitFence fence;

    /** The job for which this class has begun the fence. It is null if a framework owns the fence and its outcome. */
    private @Nullable RunningJob job;

    /** @param afterClear runs after the transaction's epoch was withdrawn from the session */
    ProtectedTransaction(Session session, Runnable afterClear) {
        this.session = session;
        this.afterClear = afterClear;
    }

    boolean isFenced() {
        return fence != null;
    }

    boolean isAdopted() {
        return fence != null && job == null;
    }

    /** Fences the transaction for this job. If that fails, it keeps its fence, and cannot commit without a check. */
    void fence(RunningJob owner) throws SQLException {
        own(owner);
        mark();
    }

    /** As {@link #fence}, but marks only after a call that must precede PostgreSQL's snapshot, and cannot commit. */
    @Nullable
    Object fenceAfter(RunningJob owner, JdbcCall call) throws SQLException {
        own(owner);
        Object result = execute(() -> {
            // Unlike a query, this takes no snapshot.
            Jdbc.execute(
                    session.connection(),
                    "SET LOCAL fencing.epoch = " + owner.token().epoch());
            return call.proceed();
        });
        mark();
        return result;
    }

    private void own(RunningJob owner) {
        if (fence == null) {
            owner.requireRunning();
            fence = owner.newFence();
            job = owner;
        } else {
            requireFencedBy(owner);
        }
    }

    void requireFencedBy(RunningJob current) {
        if (fence != null && !fence.token().equals(current.token())) {
            throw new IllegalStateException("This connection is in a transaction of " + fence.token()
                    + ". Commit it before another job uses the connection.");
        }
    }

    void adopt(CommitFence begun) {
        if (fence != null) {
            throw new IllegalStateException("This transaction is already fenced by " + fence.token() + ".");
        }
        fence = begun;
    }

    /** Marks the transaction if it has a fence and has not been marked since it began. */
    void mark() throws SQLException {
        CommitFence open = fence;
        if (open == null) {
            return;
        }
        try {
            execute(() -> {
                open.mark(session.connection());
                return null;
            });
        } catch (SQLException e) {
            // The application's statement fails in the same way, with the exception that its caller expects.
            if (!Failures.isAbortedTransaction(e)) {
                throw e;
            }
        }
    }

    /** Makes a call. If a takeover has ended the session, throws the loss of the claim in place of its exception. */
    @Nullable
    Object execute(JdbcCall call) throws SQLException {
        try {
            return call.proceed();
        } catch (SQLException failure) {
            CommitFence lost = fence;
            if (lost != null
                    && job != null
                    && session.mayBeEnded(failure)
                    && !session.connection().isValid(VALIDATION_SECONDS)) {
                session.abandon(failure);
                clear();
                boolean unused = lost.resolve(failure);
            }
            throw failure;
        }
    }

    /** Checks the claims if the transaction is fenced, and keeps successors from beginning until it ends. */
    void lock() throws SQLException {
        CommitFence open = fence;
        if (open != null) {
            requireRunningJob();
            execute(() -> {
                open.mark(session.connection());
                open.lockClaims();
                return null;
            });
        }
    }

    void mayHaveEnded() {
        if (fence != null) {
            fence.mayHaveEnded();
        }
    }

    /** A rollback to a savepoint undoes the marks and locks that were taken after it. */
    @Nullable
    Object rollbackToSavepoint(JdbcCall call) throws SQLException {
        CommitFence open = fence;
        return open == null || !open.hasMarked()
                ? execute(call)
                : execute(() -> open.markAfter(session.connection(), call));
    }

    /** @param isJdbcCommit whether the call is {@code commit()}, which does nothing if the check has committed */
    @Nullable
    Object commit(JdbcCall call, boolean isJdbcCommit) throws SQLException {
        CommitFence committing = fence;
        if (committing == null) {
            return call.proceed();
        }
        if (committing.isRunningWork()) {
            return commitWithinWork(call);
        }
        boolean ownsOutcome = job != null;
        Object result = null;
        try {
            requireRunningJob();
            committing.mark(session.connection());
            if (committing.checkAtCommit(isJdbcCommit)) {
                // The pool notes that the transaction has ended.
                session.reset(call::proceed);
            } else {
                result = call.proceed();
            }
        } catch (SQLException | RuntimeException | Error failure) {
            if (ownsOutcome && failure instanceof SQLException aborted && Failures.isAbortedTransaction(aborted)) {
                return rollback(call); // PostgreSQL answers the commit of a failed transaction with a rollback
            }
            session.reset(session::rollBack);
            clear();
            if (!ownsOutcome || !committing.resolve(failure)) {
                throw failure;
            }
            return null;
        }
        committing.afterCommit();
        clear();
        return result;
    }

    @Nullable
    Object rollback(JdbcCall call) throws SQLException {
        if (fence == null) {
            return call.proceed();
        }
        if (fence.isRunningWork()) {
            fence.mayHaveEnded();
            return call.proceed();
        }
        // If the rollback fails, the connection is discarded, which rolls back too.
        List<@Nullable Object> result = new ArrayList<>(1);
        session.reset(() -> result.add(call.proceed()));
        clear();
        return result.isEmpty() ? null : result.get(0);
    }

    /**
     * Rolls back before the connection returns to its pool, since a pool or driver might commit. A library below the
     * wrapper may manage the transaction, ignore the rollback and commit later. The claim is therefore locked first, or
     * else the session is ended.
     */
    void close() {
        CommitFence open = fence;
        if (open == null) {
            return;
        }
        if (open.isRunningWork()) {
            // The framework that owns the transaction can no longer clear this session.
            session.abandon(new SQLException("The application closed the connection of its job's transaction."));
        }
        session.reset(() -> {
            try {
                open.mark(session.connection());
                open.lockClaims();
            } catch (SQLException e) {
                if (!Failures.isAbortedTransaction(e)) {
                    session.abortDriver(e);
                    throw e;
                }
            } catch (RuntimeException lost) {
                session.abortDriver(lost);
                throw lost;
            }
            session.rollBack();
        });
        clear();
    }

    /** Removes the fence of a transaction that has ended. */
    void clear() {
        CommitFence ended = fence;
        fence = null;
        job = null;
        if (ended != null) {
            ended.mayHaveEnded();
            ended.stopTracking();
            session.reset(ended::release);
            afterClear.run();
        }
    }

    /** Commits on the application's own call, in the middle of a transaction that a framework owns. */
    private @Nullable Object commitWithinWork(JdbcCall call) throws SQLException {
        try {
            lock();
            mayHaveEnded();
            return call.proceed();
        } catch (SQLException | RuntimeException | Error failure) {
            session.reset(session::rollBack);
            throw failure;
        }
    }

    private void requireRunningJob() {
        if (job != null) {
            job.requireRunning();
        }
    }
}
