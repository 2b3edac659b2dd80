package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.CheckReturnValue;
import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.FencedOutException;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.internal.claim.Acknowledger;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.NetworkTimeout;
import dev.fencing.runtime.internal.jdbc.RetryableFailure;
import dev.fencing.runtime.internal.renewal.KeptClaim;
import dev.fencing.runtime.internal.store.ClaimMark;
import dev.fencing.runtime.internal.takeover.Sessions;
import dev.fencing.runtime.internal.takeover.Takeover;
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
 * Fences one transaction: marks its session, checks the claim before the commit, and finds out the outcome after a
 * failure. {@code TransactionFence} gives the order of the calls. Not thread-safe.
 */
public final class CommitFence {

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

    private final Dialect dialect;
    private final Sessions sessions;
    private final Acknowledger acknowledger;
    private final Takeover takeover;
    private final ClaimMark claim;
    private final FencingToken token;
    private final Optional<KeptClaim> execution;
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

    public CommitFence(
            Dialect dialect,
            Acknowledger acknowledger,
            Takeover takeover,
            ClaimMark claim,
            FencingToken token,
            Optional<KeptClaim> execution) {
        this.dialect = dialect;
        this.sessions = Sessions.of(dialect);
        this.acknowledger = acknowledger;
        this.takeover = takeover;
        this.claim = claim;
        this.token = token;
        this.execution = execution;
        this.claimLock = new ClaimLock(dialect, acknowledger, token);
    }

    /** Marks the session and runs the work. Checks the claim afterwards, unless a wrapper's commit is to do that. */
    public <T extends @Nullable Object, X extends Exception> T run(
            Connection transaction, TransactionBody.Work<T, X> work, boolean defersCheck) throws SQLException, X {
        boolean isCheckPending = false;
        try {
            begin(transaction);
            TransactionBody fenced = new TransactionBody(acknowledger, token, transaction);
            untracking.add(fenced.open());
            isRunningWork = true;
            T result = fenced.<T, X>run(work);
            throwIfLost();
            Jdbc.Cleanup check = () -> ending = fenced.check();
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
    public void begin(Connection transaction) throws SQLException {
        requireUnused(transaction);
        connection = transaction;
        untracking.add(ClaimState.of(token).trackMarked());
        mark(transaction);
    }

    /** Marks the transaction that follows a commit or rollback which the work has made itself. */
    public void markAgain() throws SQLException {
        Objects.requireNonNull(marked).remove(ClaimState.of(token).mayHaveExpired());
        marked = null;
        mark(Objects.requireNonNull(connection));
    }

    /** Checks the claim, and locks the job's row until the transaction ends. */
    public void lockClaim() throws SQLException {
        throwIfLost();
        try {
            claimLock.acquire(Objects.requireNonNull(connection));
        } catch (FencedOutException refused) {
            throw cancel(refused);
        }
    }

    /** Called by a wrapped connection just before it commits. Roll back if it throws. */
    public void checkAtCommit() throws SQLException {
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
    public boolean mayCommit(StatementKind kind) {
        return kind == StatementKind.SCRIPT
                || ((kind == StatementKind.OTHER || kind == StatementKind.BEGIN) && dialect.commitsImplicitly());
    }

    public FencingToken token() {
        return token;
    }

    public boolean isRunningWork() {
        return isRunningWork;
    }

    public boolean hasOutdatedSnapshot() {
        return hasOutdatedSnapshot;
    }

    /** Tells the {@link ClaimState} that this transaction has been checked or has ended. */
    public void stopTracking() {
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
        if (ClaimState.of(token).mayHaveExpired()) {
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
            ClaimState.of(token).set(ClaimState.Step.ENDED);
        }
    }

    /** Removes the epoch and the mark from the session. If it throws, the connection must be discarded. */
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
        marked.remove(stage == Stage.OPEN || ClaimState.of(token).mayHaveExpired());
        hasSessionSurvived = !connection.isClosed();
    }

    /** Returns whether the transaction has committed despite a failure, or throws what the caller is to see. */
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
        LostSession lost = new LostSession(
                acknowledger.dataSource(), dialect, acknowledger.statements(), takeover, claim, token, marked, failure);
        if (hasSessionSurvived && (stage == Stage.OPEN || !Failures.mayHaveTakenEffect(failure))) {
            if (Failures.isLockTimeout(failure)) {
                lost.reportLockTimeout();
            }
            // A cluster reports a takeover on another node as a deadlock.
            if (dialect.clusterStep().isPresent() && Failures.isRolledBack(failure)) {
                throwIfRefused(lost.beforeCommit(), failure);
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
        throwIfRefused(outcome, failure);
        if (stage == Stage.COMMITTING && Failures.mayHaveTakenEffect(failure)) {
            throw RetryableFailure.of(new SQLTransactionRollbackException(
                    "the connection broke, and the transaction was rolled back", "40000", failure));
        }
        return false;
    }

    public void requireUnused(Connection transaction) throws SQLException {
        if (connection != null) {
            throw new IllegalStateException("A fence serves one transaction. Ask the execution for a new one.");
        }
        Jdbc.requireTransaction(transaction);
    }

    private void mark(Connection transaction) throws SQLException {
        int lockWait = NetworkTimeout.seconds(ClaimState.of(token).lease());
        marked = sessions.mark(transaction, claim, lockWait);
        // Check the claim after marking the session. A worker that took the job over before the mark will not look for
        // this session again, so nobody would free the locks that the work takes.
        execution.ifPresent(KeptClaim::throwIfCancelled);
        if (sessions.failsOnChangedRows(transaction, marked)) {
            keepRowUnchanged();
        }
    }

    /**
     * Prevents renewals during a transaction above READ COMMITTED, whose claim check would fail if the job's row
     * changed. In an execution, this locks the row; the keeper then sends {@linkplain Sessions#signal signals} instead
     * of renewing. {@code Arbiter.renew} throws until the transaction has been checked.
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
        AtomicInteger snapshotTransactions = ClaimState.of(token).snapshotTransactions();
        snapshotTransactions.incrementAndGet();
        untracking.add(snapshotTransactions::decrementAndGet);
    }

    private void throwIfRefused(LostSession.Outcome outcome, Throwable failure) {
        if (outcome.refusal().isPresent()) {
            acknowledger.listener().refused(outcome.refusal().get());
            FencedOutException refused =
                    InternalAccess.fencedOut(outcome.refusal().get());
            refused.addSuppressed(failure);
            throw cancel(refused);
        }
    }

    private void throwIfLost() {
        execution.ifPresent(kept -> kept.cancellation().throwIfCancelled());
    }

    private FencedOutException cancel(FencedOutException refused) {
        return execution.isPresent() ? execution.get().cancelIfOwn(refused) : refused;
    }
}
