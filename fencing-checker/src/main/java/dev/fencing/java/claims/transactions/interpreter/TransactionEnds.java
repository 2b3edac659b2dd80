package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.Transaction;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Ends transactions, and reports the writes that commit without their check.
 *
 * <pre>{@code
 * invoices.insert(job);
 * if (jobs.complete(job) == 0) return;   // returning commits the invoice
 * }</pre>
 *
 * <p>A stale worker is on a path on which no check of its claim has succeeded. So a write is safe if no such path
 * commits it. A possible commit has two effects: the unchecked writes fail, and the locks no longer protect later
 * writes.
 */
record TransactionEnds(Interpreter run) {

    /** Returns the state after something that may have committed any of the open transactions. */
    State mayCommit(State state, Gap fault) {
        state.transactions()
                .values()
                .forEach(each -> each.unchecked().forEach(write -> run.hooks.gaps.fail(write.site(), fault)));
        state.transactions().values().forEach(run.tracker.rows::commit);
        return state.updateAll(Transaction::restarted);
    }

    /** Ends the transaction of a connection with a commit. */
    State commit(State state, ConnectionId connection, Gap fault) {
        return commit(state, connection, () -> fault);
    }

    State commit(State state, ConnectionId connection, Supplier<Gap> fault) {
        Optional<Transaction> open = state.on(connection);
        if (open.filter(Transaction::rollbackOnly).isPresent()) {
            return state.rolledBack(connection);
        }
        open.ifPresent(each -> each.unchecked()
                .filter(write -> !run.checks.assumed().isOfHeldJob(write, each))
                .forEach(write -> run.hooks.gaps.fail(write.site(), fault(each, write, fault.get()))));
        open.ifPresent(run.tracker.rows::commit);
        return state.with(connection, Optional.empty());
    }

    private static Gap fault(Transaction transaction, Transaction.Pending write, Gap otherwise) {
        if (write.unchecked().contains(ClaimId.CANDIDATES)
                && !transaction.held().isEmpty()) {
            return Gap.NOT_WON;
        }
        // A check after a failure is of the right job, but comes too late for a write that has lost its lock.
        boolean hasLostLock = write.needsLock() && transaction.failed();
        if (!transaction.held().isEmpty() && !hasLostLock) {
            return Gap.OTHER_JOB;
        }
        return write.needsLock() ? Gap.LOCK_LOST : transaction.failed() ? otherwise.afterFailure() : otherwise;
    }
}
