package dev.fencing.runtime;

import dev.fencing.runtime.internal.claim.Cancellation;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.fence.Fences;
import dev.fencing.runtime.internal.fence.RunningJob;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.renewal.KeptClaim;
import dev.fencing.runtime.internal.rows.WriteHooks;
import dev.fencing.runtime.internal.store.JobStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * One run of a job under one claim, started by {@link LeaseKeeper#run}.
 *
 * <p>It is cancelled when a write is fenced out, a renewal is rejected, or the lease expires while the database is
 * unreachable. It is also cancelled when the database refuses another of its operations because the claim is lost, and
 * after its maximum run time. The {@link #onCancel} callbacks then run, the handler's thread is interrupted, and every
 * later call throws the same {@link ExecutionCancelledException}, as does {@link LeaseKeeper#run}. A cancelled
 * execution does not complete or release its job, and runs no more statements.
 *
 * <p>Bind a {@code FencedStatement} to the execution, and not only to its token. With the token, the database still
 * refuses a stale write, but the run is not cancelled and no listener hears of it.
 *
 * <p>Interrupting a virtual thread closes its socket, so such a job may lose its connection. File-based H2 closes its
 * database if a thread is interrupted during a write; {@code jdbc:h2:async:} avoids that.
 *
 * <p>Thread-safe.
 */
public final class Execution {

    private static final Set<Integer> ISOLATION_LEVELS = Set.of(
            Connection.TRANSACTION_READ_UNCOMMITTED,
            Connection.TRANSACTION_READ_COMMITTED,
            Connection.TRANSACTION_REPEATABLE_READ,
            Connection.TRANSACTION_SERIALIZABLE);

    private final Arbiter arbiter;
    private final Claim claim;
    private final KeptClaim kept;
    private final Cancellation cancellation;

    Execution(Arbiter arbiter, Claim claim, KeptClaim kept) {
        this.arbiter = arbiter;
        this.claim = claim;
        this.kept = kept;
        this.cancellation = kept.cancellation();
    }

    /** Returns the token for this execution's writes. */
    public FencingToken token() {
        return claim.token();
    }

    /**
     * Returns whether the execution was cancelled, which is permanent. If the lease has expired by the local clock, as
     * after a process pause, this first attempts a renewal.
     */
    public boolean isCancelled() {
        return kept.isCancelled();
    }

    /** Returns the reason for the cancellation, if any. It attempts no renewal. */
    Optional<ExecutionCancelledException> cancellation() {
        return cancellation.reason();
    }

    /**
     * Throws if the execution was cancelled. Call it between the steps of a long handler.
     *
     * @throws ExecutionCancelledException if {@link #isCancelled()}
     */
    public void throwIfCancelled() {
        kept.throwIfCancelled();
    }

    /**
     * Registers a callback that runs on cancellation, before the handler is interrupted. Use it to abort calls that
     * ignore interrupts, for example with {@link java.sql.Statement#cancel}. It runs on a separate thread, immediately
     * if the execution is already cancelled. The interrupt waits at most a second for it.
     */
    public void onCancel(Runnable cleanup) {
        cancellation.onCancel(cleanup);
    }

    /**
     * Runs the work in a {@link FencedTransaction}, which commits only if the claim is still current.
     *
     * @param dataSource a pool for the database and schema of the job table
     * @return the work's result, after the commit
     * @throws ExecutionCancelledException if the claim was lost; the transaction is rolled back
     * @throws java.sql.SQLTransactionRollbackException after a deadlock, serialization failure or lock timeout; call
     *     this method again
     * @throws OutcomeUnknownException if the answer to the commit was lost, and it may have taken effect
     */
    public <T extends @Nullable Object, X extends Exception> T inTransaction(
            DataSource dataSource, FencedTransaction.Work<T, X> work) throws SQLException, X {
        return Fences.<T, X>run(
                newRunningJob().newFence(), dataSource, OptionalInt.empty(), FencedTransaction.asBody(work));
    }

    /**
     * As {@link #inTransaction(DataSource, FencedTransaction.Work)}, at this isolation level instead of the pool's.
     *
     * @param isolation a level such as {@link Connection#TRANSACTION_SERIALIZABLE}
     * @throws IllegalArgumentException if it is not one of JDBC's four levels
     */
    public <T extends @Nullable Object, X extends Exception> T inTransaction(
            DataSource dataSource, int isolation, FencedTransaction.Work<T, X> work) throws SQLException, X {
        if (!ISOLATION_LEVELS.contains(isolation)) {
            throw new IllegalArgumentException(
                    isolation + " is not an isolation level. Pass one such as Connection.TRANSACTION_SERIALIZABLE.");
        }
        return Fences.<T, X>run(
                newRunningJob().newFence(), dataSource, OptionalInt.of(isolation), FencedTransaction.asBody(work));
    }

    /** As {@link #inTransaction}, for work without a result. */
    public <X extends Exception> void runInTransaction(DataSource dataSource, FencedTransaction.Action<X> action)
            throws SQLException, X {
        this.<Boolean, X>inTransaction(dataSource, transaction -> {
            action.run(transaction);
            return true;
        });
    }

    /** As {@link #inTransaction(DataSource, int, FencedTransaction.Work)}, for work without a result. */
    public <X extends Exception> void runInTransaction(
            DataSource dataSource, int isolation, FencedTransaction.Action<X> action) throws SQLException, X {
        this.<Boolean, X>inTransaction(dataSource, isolation, transaction -> {
            action.run(transaction);
            return true;
        });
    }

    /**
     * Checks that the claim is current and locks it until the caller's transaction ends, which fences that
     * transaction's inserts. Call it last, because the lock blocks background renewals. If this transaction has already
     * delayed a renewal, the lease is renewed in it.
     *
     * <p>If you begin a transaction above READ COMMITTED yourself, call {@code execution.confirm(connection)} first,
     * which locks the job's row. Otherwise a renewal makes the check at the end fail on PostgreSQL, H2, and MariaDB
     * with {@code innodb_snapshot_isolation}. Fenced transactions take the lock for you. Without a {@code LeaseKeeper},
     * such a transaction must be shorter than the lease.
     *
     * <p>At MySQL's REPEATABLE READ, a plain {@code SELECT} returns the snapshot even after the row was locked. Take
     * the values from the locking read itself.
     *
     * <p>If a transaction of your own locks the row of a queued job, call {@code execution.confirm(connection)} or
     * {@code execution.complete(connection)} just before you commit. Otherwise another worker can take the job between
     * the commit and the next renewal.
     *
     * @throws FencedOutException if the claim was lost
     */
    public void confirm(Connection connection) throws SQLException {
        throwIfCancelled();
        cancelUnlessAccepted(arbiter.confirm(connection, token()));
    }

    /**
     * Marks the job as done in the caller's transaction, and stops renewals. After a rollback, call it again in a new
     * transaction.
     *
     * @throws FencedOutException if the claim was lost
     */
    public void complete(Connection connection) throws SQLException {
        throwIfCancelled();
        cancelUnlessAccepted(arbiter.acknowledger().send(connection, JobStatements.COMPLETE, token()));
    }

    /**
     * Marks the job as done, in its own transaction.
     *
     * @throws FencedOutException if the claim was lost
     */
    public void complete() throws SQLException {
        throwIfCancelled();
        cancelUnlessAccepted(arbiter.complete(token()));
    }

    /**
     * Marks the job as permanently failed, in the caller's transaction.
     *
     * @throws FencedOutException if the claim was lost
     */
    public void fail(Connection connection) throws SQLException {
        throwIfCancelled();
        cancelUnlessAccepted(arbiter.acknowledger().send(connection, JobStatements.FAIL, token()));
    }

    /**
     * Marks the job as permanently failed, in its own transaction.
     *
     * @throws FencedOutException if the claim was lost
     */
    public void fail() throws SQLException {
        throwIfCancelled();
        cancelUnlessAccepted(arbiter.fail(token()));
    }

    /**
     * Releases the job for a later retry, in the caller's transaction.
     *
     * @param delay the time until the job is due, by the database's clock; not negative
     * @throws FencedOutException if the claim was lost
     */
    public void retryLater(Connection connection, Duration delay) throws SQLException {
        throwIfCancelled();
        cancelUnlessAccepted(arbiter.acknowledger()
                .send(connection, JobStatements.RETRY_LATER, token(), Arbiter.delayMicros(delay)));
    }

    /**
     * Releases the job for a later retry, in its own transaction.
     *
     * @param delay the time until the job is due, by the database's clock; not negative
     * @throws FencedOutException if the claim was lost
     */
    public void retryLater(Duration delay) throws SQLException {
        throwIfCancelled();
        cancelUnlessAccepted(arbiter.retryLater(token(), delay));
    }

    /**
     * Releases the job in the caller's transaction. It is due again immediately.
     *
     * @throws FencedOutException if the claim was lost
     */
    public void release(Connection connection) throws SQLException {
        throwIfCancelled();
        cancelUnlessAccepted(arbiter.acknowledger().send(connection, JobStatements.RELEASE, token()));
    }

    /**
     * Releases the job in its own transaction. It is due again immediately.
     *
     * @throws FencedOutException if the claim was lost
     */
    public void release() throws SQLException {
        throwIfCancelled();
        cancelUnlessAccepted(arbiter.release(token()));
    }

    RunningJob newRunningJob() {
        return new Fences(arbiter.store(), arbiter.takeover()).newJob(kept, this);
    }

    /**
     * After a failure, reads the claim and cancels the execution if it is lost. A stale worker often hits an optimistic
     * lock or a unique key before its claim check, and must not retry because of that.
     */
    void cancelIfSuperseded(Exception failure) {
        if (cancellation.reason().isPresent() || ClaimState.of(token()).phase() != ClaimState.Step.RUNNING) {
            return;
        }
        try {
            Acknowledgement state = OwnWork.inOwnStatement(
                    arbiter.dataSource(), connection -> arbiter.statements().read(connection, token()));
            if (!state.isAccepted()) {
                arbiter.listener().refused(state);
                cancellation.cancel(InternalAccess.fencedOut(state));
            }
        } catch (SQLException | RuntimeException e) {
            failure.addSuppressed(e);
        }
    }

    WriteHooks hooks() {
        return new WriteHooks() {
            @Override
            public void beforeWrite() {
                throwIfCancelled();
            }

            @Override
            public void fencedOut(WriteOutcome.FencedOut outcome) {
                arbiter.listener().fencedOut(outcome);
                cancellation.cancel(FencedOutException.byRow(outcome.token(), outcome.row(), outcome.storedEpoch()));
                cancellation.throwIfCancelled();
            }
        };
    }

    private void cancelUnlessAccepted(Acknowledgement answer) {
        if (!answer.isAccepted()) {
            cancellation.cancel(InternalAccess.fencedOut(answer));
        }
        cancellation.throwIfCancelled();
    }
}
