package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.FencedOutException;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.claim.RenewalGate;
import dev.fencing.runtime.internal.fence.ClaimCheck.Goal;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.PostgreSqlDriver;
import dev.fencing.runtime.internal.jdbc.RetryableFailure;
import dev.fencing.runtime.internal.takeover.Marked;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Fences one transaction: marks its session, checks the claims of its job and of the enclosing jobs before the commit,
 * and finds out the outcome after a failure. {@code TransactionFence} gives the order of the calls. Not thread-safe.
 */
public final class CommitFence {

    private enum Stage {
        OPEN,
        COMMITTING,
        COMMITTED
    }

    private final HeldClaim claim;
    private final List<HeldClaim> enclosing;

    /** The checks of the enclosing jobs, and last that of the own claim. Empty until the transaction is marked. */
    private final List<ClaimCheck> checks = new ArrayList<>();

    private @Nullable Connection connection;
    private @Nullable TransactionBody body;
    private Runnable closeBody = () -> {};
    private Optional<ClaimState.Uncommitted> ending = Optional.empty();
    private Stage stage = Stage.OPEN;
    private boolean isMarked;
    private boolean hasSessionSurvived;
    private boolean isReleased;
    private boolean isRunningWork;

    /** Whether the check of the work is left to a wrapped connection's {@code commit()}. */
    private boolean defersCheck;

    /** Why that check failed. The framework may have wrapped this exception on its way out of {@code commit()}. */
    private @Nullable Exception checkFailure;

    CommitFence(HeldClaim claim, List<HeldClaim> enclosing) {
        this.claim = claim;
        this.enclosing = enclosing;
    }

    /**
     * Marks the session, runs the work and checks the claim.
     *
     * @param isWrapped whether a wrapper has adopted this fence. It then marks and checks in place of this method.
     */
    public <T extends @Nullable Object, X extends Exception> T run(
            Connection transaction, TransactionBody.Work<T, X> work, boolean isWrapped) throws SQLException, X {
        requireUnused(transaction);
        TransactionBody fenced = new TransactionBody(token(), transaction);
        body = fenced;
        try {
            if (!isWrapped) {
                mark(transaction);
            }
            closeBody = fenced.open();
            isRunningWork = true;
            T result = fenced.<T, X>run(work);
            isRunningWork = false;
            claim.throwIfLost();
            defersCheck = isWrapped;
            if (!isWrapped) {
                checkAll(false);
            }
            return result;
        } catch (FencedOutException refused) {
            throw claim.cancel(refused);
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        } finally {
            isRunningWork = false;
            if (!defersCheck) {
                stopTracking();
            }
        }
    }

    /** Call just before the commit. Takes a round trip only if the lease has run out. Roll back if it throws. */
    public void beforeCommit() throws SQLException {
        if (!defersCheck) {
            checkAgainIfExpired();
        }
    }

    /** Records that the commit has succeeded. */
    public void afterCommit() {
        stage = Stage.COMMITTED;
        if (ending.isPresent()) {
            claim.state().set(ClaimState.Step.ENDED);
        }
    }

    /** Removes the epoch and the mark from the session. If it throws, the connection must be discarded. */
    public void release() throws SQLException {
        if (isReleased || connection == null) {
            return;
        }
        isReleased = true;
        isMarked = false;
        if (!defersCheck) {
            stopTracking();
        }
        checks.forEach(ClaimCheck::stopRenewing);
        for (int i = checks.size() - 1; i >= 0; i--) {
            checks.get(i).release(stage != Stage.OPEN);
        }
        hasSessionSurvived = !connection.isClosed();
    }

    /** Returns whether the transaction has committed despite a failure, or throws what the caller is to see. */
    public boolean resolve(Throwable failure) throws SQLException {
        if (stage == Stage.COMMITTED) {
            return true;
        }
        if (checkFailure instanceof FencedOutException refused) {
            throw claim.cancel(refused);
        }
        Optional<Marked> marked = checks.isEmpty() ? Optional.empty() : own().marked();
        if (marked.isEmpty() || failure instanceof ExecutionCancelledException || failure instanceof Error) {
            return false;
        }
        LostSession lost = new LostSession(claim, marked.get(), failure);
        if (hasSessionSurvived && (stage == Stage.OPEN || !Failures.mayHaveTakenEffect(failure))) {
            if (Failures.isLockTimeout(failure)) {
                lost.reportLockTimeout();
            }
            // A cluster reports a takeover on another node as a deadlock.
            if (claim.dialect().clusterStep().isPresent() && Failures.isRolledBack(failure)) {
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

    void requireUnused(Connection transaction) throws SQLException {
        if (body != null) {
            throw new IllegalStateException("A fence serves one transaction. Ask the execution for a new one.");
        }
        Jdbc.requireTransaction(transaction);
    }

    FencingToken token() {
        return claim.token();
    }

    boolean isRunningWork() {
        return isRunningWork;
    }

    /** Marks the transaction unless it is marked. Above READ COMMITTED, this takes its snapshot. */
    void mark(Connection transaction) throws SQLException {
        if (!isMarked) {
            markAfter(transaction, () -> null);
        }
    }

    /** Makes a call that may undo the marks, and marks the transaction before a renewal can come between. */
    @Nullable
    Object markAfter(Connection transaction, JdbcCall call) throws SQLException {
        if (checks.isEmpty()) {
            connection = transaction;
            for (HeldClaim outer : enclosing) {
                if (outer.encloses(claim.sessionOf(transaction))) {
                    checks.add(new ClaimCheck(outer, transaction, checks.size()));
                }
            }
            checks.add(new ClaimCheck(claim, transaction, checks.size()));
        }
        List<RenewalGate.Pass> passes = new ArrayList<>();
        try {
            for (ClaimCheck check : checks) {
                passes.add(check.holdRenewals());
            }
            Object result = call.proceed();
            isMarked = false;
            isReleased = false;
            for (ClaimCheck check : checks) {
                check.mark();
            }
            isMarked = true;
            return result;
        } finally {
            passes.forEach(RenewalGate.Pass::close);
        }
    }

    boolean hasMarked() {
        return !checks.isEmpty();
    }

    /** Notes a call that may have ended the transaction. Whatever follows it must be marked again. */
    void mayHaveEnded() {
        isMarked = false;
        checks.forEach(ClaimCheck::stopRenewing);
    }

    /** Checks the claims, and keeps successors from beginning until the transaction ends. */
    void lockClaims() throws SQLException {
        for (ClaimCheck check : checks) {
            lock(check);
        }
    }

    /** Called by a wrapped connection before it commits. Roll back if it throws. It may commit; see the result. */
    boolean checkAtCommit(boolean mayCommit) throws SQLException {
        try {
            if (!checkAll(mayCommit && PostgreSqlDriver.commitsAtOnce(Objects.requireNonNull(connection)))) {
                checkAgainIfExpired();
            }
            return stage == Stage.COMMITTED;
        } catch (FencedOutException refused) {
            checkFailure = refused;
            throw claim.cancel(refused);
        } catch (SQLException e) {
            // A failure of the commit itself, such as a deferred constraint, is the application's.
            if (stage != Stage.OPEN) {
                throw e;
            }
            SQLException failure = RetryableFailure.of(e);
            checkFailure = failure;
            throw failure;
        }
    }

    /** Tells the {@link ClaimState} that this transaction has been checked or has ended. */
    void stopTracking() {
        closeBody.run();
        checks.forEach(ClaimCheck::stopTracking);
    }

    /** Returns whether the last check has committed too. */
    private boolean checkAll(boolean mayCommit) throws SQLException {
        Connection transaction = Objects.requireNonNull(connection);
        claim.throwIfLost();
        for (ClaimCheck check : checks.subList(0, checks.size() - 1)) {
            lock(check);
        }
        ending = body == null ? Optional.empty() : body.ending(transaction, claim.statements());
        if (ending.isPresent()) {
            return false;
        }
        boolean completes = body != null && body.completesJob();
        if (completes) {
            // Only the job's other open transactions must keep it from ending.
            closeBody.run();
        }
        // After a pause, a separate check shows whether the session was ended. A failed commit would leave that open.
        if (own().mayCheckAtOnce()
                && tryAtOnce(transaction, completes, mayCommit && !claim.state().mayHaveExpired())) {
            return stage == Stage.COMMITTED;
        }
        own().check(completes ? Goal.COMPLETED : body == null ? Goal.NOT_SUPERSEDED : Goal.HELD);
        if (completes && claim.state().phase() instanceof ClaimState.Uncommitted ended) {
            ending = Optional.of(ended);
        }
        return false;
    }

    private boolean tryAtOnce(Connection transaction, boolean completes, boolean commits) throws SQLException {
        if (completes) {
            claim.state().sending(transaction);
        }
        ending = completes ? Optional.of(new ClaimState.Uncommitted(transaction, true)) : Optional.empty();
        stage = commits ? Stage.COMMITTING : Stage.OPEN;
        boolean isHeld = false;
        try {
            isHeld = own().tryAtOnce(completes, commits);
        } finally {
            if (completes && isHeld) {
                claim.state().set(ending.orElseThrow());
            } else if (completes) {
                claim.state().notEnded();
            }
        }
        if (!isHeld) {
            stage = Stage.OPEN;
            ending = Optional.empty();
        } else if (commits) {
            afterCommit();
        }
        return isHeld;
    }

    private void lock(ClaimCheck check) throws SQLException {
        check.throwIfLost();
        if (!check.mayCheckAtOnce() || !check.tryAtOnce(false, false)) {
            check.check(Goal.NOT_SUPERSEDED);
        }
    }

    private void checkAgainIfExpired() throws SQLException {
        if (claim.state().mayHaveExpired()) {
            // Check the claim once more. If the session was ended during a pause, a failure here is certainly a
            // rollback, whereas a failed commit has an unknown outcome. Any other statement would not do: a driver may
            // reconnect and replay the transaction without looking at the result of its first check.
            if (ending.isEmpty()) {
                lock(own());
            } else {
                own().requireEnded(ending.get());
            }
        }
        stage = Stage.COMMITTING;
    }

    private ClaimCheck own() {
        return checks.get(checks.size() - 1);
    }

    private void throwIfRefused(LostSession.Outcome outcome, Throwable failure) {
        if (outcome.refusal().isPresent()) {
            claim.listener().refused(outcome.refusal().get());
            FencedOutException refused =
                    InternalAccess.fencedOut(outcome.refusal().get());
            refused.addSuppressed(failure);
            throw claim.cancel(refused);
        }
    }
}
