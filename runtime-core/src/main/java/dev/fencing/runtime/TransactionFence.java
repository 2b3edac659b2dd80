package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * For framework integrations: fences one transaction that the framework begins and ends. Applications use
 * {@link Execution#inTransaction}. Call, in this order:
 *
 * <ol>
 *   <li>{@link #run}, and <b>roll back if it throws</b>;
 *   <li>{@link #beforeCommit}, the commit, and {@link #afterCommit} if it succeeds;
 *   <li>{@link #release} after the commit or rollback, before the connection returns to its pool;
 *   <li>if anything has failed, after the connection has returned to its pool: {@link #restart}, and unless that
 *       returns true, {@link #resolve}.
 * </ol>
 *
 * <p>Not thread-safe.
 */
public final class TransactionFence {

    private enum Stage {
        OPEN,
        COMMITTING,
        COMMITTED
    }

    /** Only a renewal causes a restart, and renewals are a third of a lease apart. */
    private static final int MOST_RESTARTS = 3;

    private final Arbiter arbiter;
    private final FencingToken token;
    private final Optional<Execution> execution;
    private @Nullable Connection connection;
    private Sessions.@Nullable Marked marked;
    private Optional<ClaimState.Uncommitted> ending = Optional.empty();
    private Stage stage = Stage.OPEN;
    private boolean hasSessionSurvived;
    private boolean hasOutdatedSnapshot;
    private int restarts;

    TransactionFence(Arbiter arbiter, FencingToken token, Optional<Execution> execution) {
        arbiter.requireOwn(token);
        this.arbiter = arbiter;
        this.token = token;
        this.execution = execution;
    }

    /**
     * Presents the epoch to guards, marks the session so that a successor can end it, runs the work, and checks and
     * locks the claim.
     *
     * @throws ExecutionCancelledException if the claim was lost
     * @throws IllegalStateException if the connection is in auto-commit mode, or this fence has been used
     */
    public <T extends @Nullable Object, X extends Exception> T run(
            Connection transaction, FencedTransaction.Work<T, X> work) throws SQLException, X {
        if (connection != null) {
            throw new IllegalStateException("A fence serves one transaction. Ask the execution for a new one.");
        }
        Jdbc.requireTransaction(transaction);
        connection = transaction;
        FencedTransaction fenced = new FencedTransaction(token, transaction);
        Runnable snapshot = () -> {};
        try {
            int lockWait = NetworkTimeout.seconds(token.state().lease());
            marked = arbiter.dialect().sessions().mark(transaction, ClaimMark.of(arbiter.jobs(), token), lockWait);
            // A successor that came before the mark will not look for it again, so no lock may be taken after one.
            execution.ifPresent(Execution::throwIfCancelled);
            if (arbiter.dialect().sessions().failsOnChangedRows(transaction, marked)) {
                snapshot = keepRowUnchanged(transaction);
            }
            T result = fenced.<T, X>runAndCheck(
                    arbiter,
                    transaction,
                    execution.isPresent() ? execution.get().unlessCancelled(work) : work);
            ending = fenced.ending();
            return result;
        } catch (FencedOutException refused) {
            throw cancel(refused);
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        } finally {
            snapshot.run();
        }
    }

    /**
     * Returns true if {@link #run} has failed before the work began, because a renewal overtook its snapshot. Begin
     * another transaction then, and call {@code run} again.
     */
    @CheckReturnValue
    public boolean restart() {
        if (!hasOutdatedSnapshot || restarts++ == MOST_RESTARTS) {
            return false;
        }
        hasOutdatedSnapshot = false;
        hasSessionSurvived = false;
        connection = null;
        marked = null;
        return true;
    }

    /** Call just before the commit. Takes a round trip only if the lease has run out. Roll back if it throws. */
    public void beforeCommit() throws SQLException {
        if (token.state().mayHaveExpired()) {
            // If the session was ended during a pause, the outcome is known only as long as no commit is sent.
            Jdbc.execute(Objects.requireNonNull(connection), "SELECT 1");
        }
        stage = Stage.COMMITTING;
    }

    /** Records that the commit has succeeded. */
    public void afterCommit() {
        stage = Stage.COMMITTED;
        if (ending.isPresent()) {
            token.state().set(ClaimState.Step.ENDED);
        }
    }

    /**
     * Withdraws the epoch and the mark. It may precede {@link #afterCommit}.
     *
     * @throws SQLException if the connection must not be used again; see {@link Discard}
     */
    public void release() throws SQLException {
        if (connection == null) {
            return;
        }
        if (marked == null) {
            throw new SQLException("The session may have been marked in part.");
        }
        marked.remove(stage == Stage.OPEN || token.state().mayHaveExpired());
        hasSessionSurvived = !connection.isClosed();
    }

    /**
     * Establishes what a failure means, on another connection if necessary.
     *
     * @return true if the transaction has committed all the same; false if it has rolled back and the caller should
     *     rethrow the failure
     * @throws ExecutionCancelledException if it has rolled back and the claim is lost
     * @throws SQLTransactionRollbackException if it has rolled back because the connection broke during the commit
     * @throws OutcomeUnknownException if it may have committed
     */
    @CheckReturnValue
    public boolean resolve(Throwable failure) throws SQLException {
        if (stage == Stage.COMMITTED) {
            return true;
        }
        if (marked == null || failure instanceof ExecutionCancelledException || failure instanceof Error) {
            return false;
        }
        LostSession lost = new LostSession(arbiter, token, marked, failure);
        if (hasSessionSurvived && (stage == Stage.OPEN || !Failures.mayHaveTakenEffect(failure))) {
            if (Failures.isLockTimeout(failure)) {
                lost.reportLockTimeout();
            }
            return false;
        }
        LostSession.Outcome outcome = stage == Stage.OPEN ? lost.beforeCommit() : lost.duringCommit(ending);
        if (outcome.isCommitted()) {
            afterCommit();
            return true;
        }
        if (outcome.refusal().isPresent()) {
            arbiter.listener().refused(outcome.refusal().get());
            FencedOutException refused = FencedOutException.by(outcome.refusal().get());
            refused.addSuppressed(failure);
            throw cancel(refused);
        }
        if (stage == Stage.COMMITTING && Failures.mayHaveTakenEffect(failure)) {
            throw RetryableFailure.of(new SQLTransactionRollbackException(
                    "the connection broke, and the transaction was rolled back", "40000", failure));
        }
        return false;
    }

    /**
     * A renewal would fail the claim check. A keeper does not renew a locked row, and signals to rivals instead.
     * Renewals by the application are refused until the returned step runs.
     */
    private Runnable keepRowUnchanged(Connection transaction) throws SQLException {
        if (execution.isPresent()) {
            try {
                arbiter.confirm(transaction, token).orThrow();
            } catch (SQLTransactionRollbackException e) {
                hasOutdatedSnapshot = !Failures.isLockTimeout(e);
                throw e;
            }
        }
        AtomicInteger snapshots = token.state().snapshots();
        snapshots.incrementAndGet();
        return snapshots::decrementAndGet;
    }

    private FencedOutException cancel(FencedOutException refused) {
        return execution.isPresent() ? execution.get().cancelIfOwn(refused) : refused;
    }
}
