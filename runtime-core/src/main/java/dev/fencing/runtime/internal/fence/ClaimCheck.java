package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.claim.Acknowledger;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.claim.RenewalGate;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.NetworkTimeout;
import dev.fencing.runtime.internal.jdbc.RetryableFailure;
import dev.fencing.runtime.internal.jdbc.Trait;
import dev.fencing.runtime.internal.renewal.KeptClaim;
import dev.fencing.runtime.internal.store.JobStatements;
import dev.fencing.runtime.internal.takeover.Marked;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One claim in one transaction: the session's mark, and the check before the commit. Not thread-safe.
 *
 * <p>The check locks the job's row in the transaction. If the transaction cannot do that, as under a role without the
 * privilege, it takes the unchecked mark, and the claim is checked on another connection.
 */
final class ClaimCheck {

    /** What the check requires, and does. */
    enum Goal {
        /** No newer claim exists. The job may have ended, as before the write of an after-commit listener. */
        NOT_SUPERSEDED,
        HELD,
        /** The claim is held, and the job is completed. If the transaction cannot do that, the keeper does later. */
        COMPLETED
    }

    private final HeldClaim claim;
    private final Connection connection;
    private final int depth;
    private final ClaimLock lock;
    private final RowAddress address;
    private @Nullable Marked marked;

    /** Whether a renewal since the transaction's snapshot may make the lock fail. */
    private boolean mayBeOutdated;

    /** The steps that remove this transaction from the {@link ClaimState}. */
    private final List<Runnable> untracking = new ArrayList<>();

    private RenewalGate.@Nullable Pass renewing;

    /** @param depth how many claims of enclosing jobs the transaction has */
    ClaimCheck(HeldClaim claim, Connection connection, int depth) {
        this.claim = claim;
        this.connection = connection;
        this.depth = depth;
        this.lock = new ClaimLock(claim);
        this.address = new RowAddress(claim, connection);
    }

    Optional<Marked> marked() {
        return Optional.ofNullable(marked);
    }

    void throwIfLost() {
        claim.throwIfLost();
    }

    /** Keeps renewals from changing the job's row until the pass is closed. Call it before the snapshot is taken. */
    RenewalGate.Pass holdRenewals() throws SQLException {
        RenewalGate gate = claim.state().gate();
        // Asking for the level may take a round trip, which is needed only in the rare case that a renewal is running.
        boolean mustWait = gate.isRenewing()
                && claim.sessions().mayFailOnChangedRows()
                && connection.getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED;
        return gate.start(mustWait ? claim.state().lease().dividedBy(3) : Duration.ZERO);
    }

    /** Presents the epoch and marks the session, or restores both. Above READ COMMITTED, it locks the job's row. */
    void mark() throws SQLException {
        if (marked == null) {
            untracking.add(claim.state().trackMarked());
            int lockWait = NetworkTimeout.seconds(claim.state().lease());
            marked = claim.sessions().mark(connection, claim.mark(), lockWait, depth);
        } else {
            marked = marked.again();
        }
        // Check the claim after marking the session. A worker that took the job over before the mark will not look for
        // this session again, so nobody would free the locks that the work takes.
        claim.execution().ifPresent(KeptClaim::throwIfCancelled);
        mayBeOutdated = false;
        if (!marked.isReadOnly() && marked.failsOnChangedRows()) {
            keepRowUnchanged(marked);
        }
    }

    /** Whether {@link #tryAtOnce} is worth trying. */
    boolean mayCheckAtOnce() {
        return claim.dialect().has(Trait.PIPELINES)
                && marked != null
                && !marked.isReadOnly()
                && marked.mayLockRow()
                && !mayBeOutdated
                && claim.isRunning()
                && claim.state().blockedRenewal().isEmpty();
    }

    /**
     * On PostgreSQL, locks the job's row or completes the job in one round trip. Returns false, and leaves the
     * transaction as it was, if that has not worked. {@link #check} then finds out why.
     */
    boolean tryAtOnce(boolean completes, boolean commits) throws SQLException {
        Acknowledger.Completion statement = completes
                ? claim.acknowledger().completion(claim.token())
                : new Acknowledger.Completion(JobStatements.SHARE, List.of());
        Optional<SQLException> failure =
                address.tryRow(statement.statement(), statement.values().toArray(), commits);
        if (failure.isPresent() && Failures.isRolledBack(failure.get())) {
            mayBeOutdated = true;
        } else if (failure.isPresent() && RetryableFailure.is(failure.get())) {
            throw failure.get();
        }
        return failure.isEmpty();
    }

    /** Returns only if the claim is current, and no successor can begin before the transaction has ended. */
    void check(Goal goal) throws SQLException {
        claim.throwIfLost();
        Marked mark = Objects.requireNonNull(marked);
        if (mark.isReadOnly()) {
            return;
        }
        boolean mayGoAside = claim.execution().isPresent()
                && claim.isRunning()
                && claim.isReachedBy(new Session(connection, Optional.empty()));
        if (!(mayBeOutdated && mayGoAside) && tryInTransaction(mark, goal, mayGoAside)) {
            return;
        }
        if (mayGoAside && mark.markUnchecked()) {
            claim.confirmAside();
        } else {
            // The database reports why the row is out of reach.
            inTransaction(goal);
        }
    }

    void requireEnded(ClaimState.Uncommitted ending) throws SQLException {
        lock.requireEnded(connection, ending);
    }

    /** Tells the {@link ClaimState} that this transaction has been checked or has ended. */
    void stopTracking() {
        untracking.forEach(Runnable::run);
        untracking.clear();
        lock.forget();
    }

    /** Removes the epoch and the mark after the transaction. If it throws, the connection must be discarded. */
    void release(boolean isCommitSent) throws SQLException {
        stopRenewing();
        if (marked != null) {
            marked.remove(!isCommitSent || claim.state().mayHaveExpired());
        } else if (!claim.dialect().has(Trait.TRANSACTIONAL_MARKS)) {
            throw new SQLException("The session may have been marked in part.");
        }
    }

    void stopRenewing() {
        if (renewing != null) {
            renewing.close();
            renewing = null;
        }
    }

    /**
     * Prevents renewals during a transaction above READ COMMITTED, whose claim check would fail if the job's row
     * changed. In an execution, this locks the row; the keeper then renews beside it. {@code Arbiter.renew} throws
     * until the transaction has been checked.
     */
    private void keepRowUnchanged(Marked mark) throws SQLException {
        claim.state().snapshotTransactions().incrementAndGet();
        untracking.add(claim.state().snapshotTransactions()::decrementAndGet);
        if (claim.execution().isEmpty()) {
            return;
        }
        if (!(claim.dialect().has(Trait.PIPELINES) && claim.isRunning())) {
            mayBeOutdated = !tryLock(() -> lock.acquire(connection), true);
            return;
        }
        if (mark.locksPredicates()) {
            address.lookUp();
        }
        Optional<Jdbc.Cleanup> reach = mark.mayLockRow()
                ? Optional.of(() -> {})
                : mark.reachRow(claim.home().role());
        boolean isLocked = false;
        if (reach.isPresent()) {
            Jdbc.Cleanup restore = reach.get();
            try (restore) {
                isLocked = tryAtOnce(false, false);
            }
        }
        if (!isLocked) {
            mayBeOutdated = true;
            claim.confirmAside();
        }
    }

    private boolean tryInTransaction(Marked mark, Goal goal, boolean mayGoAside) throws SQLException {
        Optional<Jdbc.Cleanup> reach = mark.reachRow(claim.home().role());
        if (reach.isEmpty()) {
            return false;
        }
        Jdbc.Cleanup restore = reach.get();
        try (restore) {
            return tryLock(() -> inTransaction(goal), mayGoAside);
        }
    }

    /** Returns false if the session is kept from the job table, and may do without it. */
    private boolean tryLock(Jdbc.Cleanup step, boolean mayGoAside) throws SQLException {
        try {
            step.close();
            return true;
        } catch (SQLException e) {
            if (Failures.isReadOnlyTransaction(e)) {
                return true;
            }
            if (mayGoAside && Failures.isOutOfReach(e)) {
                return false;
            }
            throw e;
        }
    }

    private void inTransaction(Goal goal) throws SQLException {
        boolean completes = goal == Goal.COMPLETED;
        boolean isFound = address.use(statements -> {
            boolean isHeld = statements.confirm(connection, claim.token()).isAccepted();
            if (isHeld) {
                finish(statements, completes);
            }
            return isHeld;
        });
        if (!isFound) {
            if (goal == Goal.HELD && !claim.isRunning()) {
                claim.confirm(connection);
            } else if (!completes) {
                lock.acquire(connection);
            }
            finish(claim.statements(), completes);
        }
    }

    private void finish(JobStatements statements, boolean completes) throws SQLException {
        Acknowledger acknowledger = claim.acknowledger(statements);
        RenewalGate gate = claim.state().gate();
        if (completes) {
            acknowledger.send(connection, JobStatements.COMPLETE, claim.token()).orThrow();
        } else if (claim.state().blockedRenewal().isPresent() && claim.isRunning() && !gate.isStarting()) {
            // This renewal takes effect with the commit, so the job's other transactions must not start until then.
            if (renewing == null) {
                renewing = gate.renewal(Duration.ZERO);
            }
            acknowledger.renewIfBlocked(connection, claim.token());
        }
    }
}
