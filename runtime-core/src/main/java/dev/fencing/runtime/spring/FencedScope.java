package dev.fencing.runtime.spring;

import dev.fencing.runtime.FencedTransaction;
import org.springframework.core.Ordered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Marks the current Spring transaction as fenced, and keeps its thread from leaving it. */
record FencedScope(FencedTransaction transaction) implements TransactionSynchronization {

    static boolean isCurrent(FencedTransaction transaction) {
        return TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.getSynchronizations().contains(new FencedScope(transaction));
    }

    /** First, so that no resource has been unbound when the suspension is refused. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    @Override
    public void suspend() {
        throw new IllegalStateException("This call would leave the fenced transaction and commit without a claim check."
                + " Replace REQUIRES_NEW, NOT_SUPPORTED or the second transaction manager, or move the call out of the"
                + " transaction.");
    }
}
