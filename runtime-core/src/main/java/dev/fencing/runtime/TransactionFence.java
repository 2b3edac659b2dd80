package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.List;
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
 * <p>On a connection of a {@link FencingDataSource}, the claim is checked inside {@code commit()} instead of at the end
 * of {@link #run}. The job's row is then not locked while the framework's callbacks run.
 *
 * <p>Not thread-safe.
 */
public final class TransactionFence {

    private enum Stage {
        OPEN,
        COMMITTING,
        COMMITTED
    }

    /**
     * A transaction restarts only if a renewal happens just as it begins. Renewals are a third of a lease apart, so a
     * few restarts are enough.
     */
    private static final int MAX_RESTARTS = 3;

    private final Arbiter arbiter;
    private final FencingToken token;
    private final Optional<Execution> execution;
    private final ClaimLock claimLock;
    private @Nullable Connection connection;
    private Sessions.@Nullable Marked marked;
    private Optional<ClaimState.Uncommitted> ending = Optional.empty();
    private Stage stage = Stage.OPEN;
    private boolean hasSessionSurvived;
    private boolean hasOutdatedSnapshot;
    private int restarts;
    private boolean isReleased;
    private boolean isRunningWork;

    /** The steps that remove this transaction from the {@link ClaimState}. */
    private final List<Runnable> untracking = new ArrayList<>();

    /** The check of the work that has run, while it is left to the connection's {@code commit()}. */
    private Jdbc.@Nullable Cleanup pendingCheck;

    /** Why that check failed. The framework may have wrapped this exception on its way out of {@code commit()}. */
    private @Nullable Exception checkFailure;

    TransactionFence(Arbiter arbiter, FencingToken token, Optional<Execution> execution) {
        arbiter.requireOwn(token);
        this.arbiter = arbiter;
        this.token = token;
        this.execution = execution;
        this.claimLock = new ClaimLock(arbiter, token);
    }

    /**
     * Presents the epoch to guards, marks the session so that a worker that takes the job over can end it, runs the
     * work, and checks and locks the claim.
     *
     * @throws ExecutionCancelledException if the claim was lost
     * @throws IllegalStateException if the connection is in auto-commit mode, or this fence has been used
     */
    public <T extends @Nullable Object, X extends Exception> T run(
            Connection transaction, FencedTransaction.Work<T, X> work) throws SQLException, X {
        requireUnused(transaction);
        Optional<ConnectionFence> wrapper = ConnectionFence.of(transaction);
        wrapper.ifPresent(found -> found.adopt(this));
        return this.<T, X>run(transaction, work, wrapper.isPresent());
    }

    <T extends @Nullable Object, X extends Exception> T run(
            Connection transaction, FencedTransaction.Work<T, X> work, boolean defersCheck) throws SQLException, X {
        boolean isCheckPending = false;
        try {
            begin(transaction);
            FencedTransaction fenced = new FencedTransaction(token, transaction);
            untracking.add(fenced.open());
            isRunningWork = true;
            T result =
                    fenced.<T, X>runBody(execution.isPresent() ? execution.get().unlessCancelled(work) : work);
            Jdbc.Cleanup check = () -> ending = fenced.check(arbiter, transaction);
            if (defersCheck) {
                pendingCheck = check;
                isCheckPending = true;
            } else {
                check.close();
            }
            return result;
        } catch (FencedOutException refused) {
            throw cancel(refused);
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        } finally {
            isRunningWork = false;
            if (!isCheckPending) {
                stopTracking();
            }
        }
    }

    /** Presents the epoch and marks the session. Above READ COMMITTED, it also locks the job's row. */
    void begin(Connection transaction) throws SQLException {
        requireUnused(transaction);
        connection = transaction;
        untracking.add(token.state().trackMarked());
        mark(transaction);
    }

    /** Marks the transaction that follows a commit or rollback which the work has made itself. */
    void markAgain() throws SQLException {
        Objects.requireNonNull(marked).remove(token.state().mayHaveExpired());
        marked = null;
        mark(Objects.requireNonNull(connection));
    }

    /** Checks the claim, and locks the job's row until the transaction ends. */
    void lockClaim() throws SQLException {
        execution.flatMap(Execution::cancellation).ifPresent(lost -> {
            throw lost;
        });
        try {
            claimLock.acquire(Objects.requireNonNull(connection));
        } catch (FencedOutException refused) {
            throw cancel(refused);
        }
    }

    /** Called by a wrapped connection just before it commits. Roll back if it throws. */
    void checkAtCommit() throws SQLException {
        try {
            if (pendingCheck == null) {
                lockClaim();
            } else {
                pendingCheck.close();
            }
            checkAgainIfExpired();
        } catch (FencedOutException refused) {
            checkFailure = refused;
            throw cancel(refused);
        } catch (SQLException e) {
            SQLException failure = RetryableFailure.of(e);
            checkFailure = failure;
            throw failure;
        }
    }

    /** Whether a statement of this kind may commit the transaction by itself, so that the check must come first. */
    boolean mayCommit(StatementKind kind) {
        return kind == StatementKind.SCRIPT
                || ((kind == StatementKind.OTHER || kind == StatementKind.BEGIN)
                        && arbiter.dialect().commitsImplicitly());
    }

    FencingToken token() {
        return token;
    }

    boolean isRunningWork() {
        return isRunningWork;
    }

    boolean hasOutdatedSnapshot() {
        return hasOutdatedSnapshot;
    }

    /** Tells the {@link ClaimState} that this transaction has been checked or has ended. */
    void stopTracking() {
        untracking.forEach(Runnable::run);
        untracking.clear();
        claimLock.forget();
    }

    /**
     * Returns true if {@link #run} has failed before the work began, because a renewal changed the job's row after the
     * transaction's snapshot. Begin another transaction then, and call {@code run} again.
     */
    @CheckReturnValue
    public boolean restart() {
        if (!hasOutdatedSnapshot || restarts++ == MAX_RESTARTS) {
            return false;
        }
        hasOutdatedSnapshot = false;
        hasSessionSurvived = false;
        isReleased = false;
        connection = null;
        marked = null;
        return true;
    }

    /** Call just before the commit. Takes a round trip only if the lease has run out. Roll back if it throws. */
    public void beforeCommit() throws SQLException {
        if (pendingCheck == null) {
            checkAgainIfExpired();
        }
    }

    private void checkAgainIfExpired() throws SQLException {
        if (token.state().mayHaveExpired()) {
            // Check the claim once more. If the session was ended during a pause, a failure here is certainly a
            // rollback, whereas a failed commit has an unknown outcome. Any other statement would not do: a driver may
            // reconnect and replay the transaction without looking at the result of its first check.
            try {
                if (ending.isEmpty()) {
                    lockClaim();
                } else {
                    claimLock.requireEnded(Objects.requireNonNull(connection), ending.get());
                }
            } catch (FencedOutException refused) {
                throw cancel(refused);
            }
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
     * Removes the epoch and the advisory locks that {@link #run} set on the session. It may be called before
     * {@link #afterCommit}.
     *
     * @throws SQLException if the connection must not be used again; see {@link Discard}
     */
    public void release() throws SQLException {
        if (connection == null || isReleased) {
            return;
        }
        isReleased = true;
        if (pendingCheck == null) {
            stopTracking();
        }
        if (marked == null) {
            throw new SQLException("The session may have been marked in part.");
        }
        marked.remove(stage == Stage.OPEN || token.state().mayHaveExpired());
        hasSessionSurvived = !connection.isClosed();
    }

    /**
     * Finds out whether the transaction has committed despite a failure, on another connection if necessary.
     *
     * @return true if the transaction has committed; false if it has rolled back and the caller should rethrow the
     *     failure
     * @throws ExecutionCancelledException if it has rolled back and the claim is lost
     * @throws SQLTransactionRollbackException if it has rolled back because the connection broke during the commit
     * @throws OutcomeUnknownException if it may have committed
     */
    @CheckReturnValue
    public boolean resolve(Throwable failure) throws SQLException {
        if (stage == Stage.COMMITTED) {
            return true;
        }
        if (checkFailure instanceof FencedOutException refused) {
            throw cancel(refused);
        }
        if (marked == null || failure instanceof ExecutionCancelledException || failure instanceof Error) {
            return false;
        }
        LostSession lost = new LostSession(arbiter, token, marked, failure);
        if (hasSessionSurvived && (stage == Stage.OPEN || !Failures.mayHaveTakenEffect(failure))) {
            if (Failures.isLockTimeout(failure)) {
                lost.reportLockTimeout();
            }
            if (checkFailure instanceof SQLException cause) {
                throw cause;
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

    private void requireUnused(Connection transaction) throws SQLException {
        if (connection != null) {
            throw new IllegalStateException("A fence serves one transaction. Ask the execution for a new one.");
        }
        Jdbc.requireTransaction(transaction);
    }

    private void mark(Connection transaction) throws SQLException {
        int lockWait = NetworkTimeout.seconds(token.state().lease());
        marked = arbiter.dialect().sessions().mark(transaction, ClaimMark.of(arbiter.jobs(), token), lockWait);
        // Check the claim after marking the session. A worker that took the job over before the mark will not look for
        // this session again, so nobody would free the locks that the work takes.
        execution.ifPresent(Execution::throwIfCancelled);
        if (arbiter.dialect().sessions().failsOnChangedRows(transaction, marked)) {
            keepRowUnchanged();
        }
    }

    /**
     * Prevents renewals during a transaction above READ COMMITTED, whose claim check would fail if the job's row
     * changed. In an execution, this locks the row; the keeper then sends {@linkplain Sessions#signal signals} instead
     * of renewing. {@link Arbiter#renew} throws until the transaction has been checked.
     */
    private void keepRowUnchanged() throws SQLException {
        if (execution.isPresent()) {
            try {
                lockClaim();
            } catch (SQLTransactionRollbackException e) {
                hasOutdatedSnapshot = !Failures.isLockTimeout(e);
                throw e;
            }
        }
        AtomicInteger snapshotTransactions = token.state().snapshotTransactions();
        snapshotTransactions.incrementAndGet();
        untracking.add(snapshotTransactions::decrementAndGet);
    }

    private FencedOutException cancel(FencedOutException refused) {
        return execution.isPresent() ? execution.get().cancelIfOwn(refused) : refused;
    }
}
