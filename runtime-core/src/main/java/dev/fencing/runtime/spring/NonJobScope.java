package dev.fencing.runtime.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Serves non-job writers on a pool that is not wrapped, as in an application that registers the post-processors itself.
 * While a {@code @NonJobWriter} method runs on the thread, it sets the flag for non-job writes in each transaction that
 * is not read-only, so that guards accept its writes.
 */
final class NonJobScope implements TransactionExecutionListener {

    private static final ThreadLocal<NonJobScope> ACTIVE = new ThreadLocal<>();

    /** Registered in a transaction once its flag is set, so that the flag is not set twice. */
    private static final TransactionSynchronization DECLARED = new TransactionSynchronization() {};

    private final FencedTransactions transactions;

    NonJobScope(FencedTransactions transactions) {
        this.transactions = transactions;
    }

    @Nullable
    Object run(Call call) throws Throwable {
        NonJobScope outer = ACTIVE.get();
        ACTIVE.set(this);
        try {
            declare();
            return call.proceed();
        } finally {
            ACTIVE.set(outer);
        }
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
        try {
            if (beginFailure == null && equals(ACTIVE.get())) {
                declare();
            }
        } catch (RuntimeException failure) {
            // Spring would not clean up after an exception from this callback, so the commit throws it instead.
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    throw failure;
                }
            });
        }
    }

    private void declare() {
        if (transactions.isWritableOutsideJob()
                && !TransactionSynchronizationManager.getSynchronizations().contains(DECLARED)) {
            transactions.declareNonJobWrite();
            TransactionSynchronizationManager.registerSynchronization(DECLARED);
        }
    }

    interface Call {
        @Nullable
        Object proceed() throws Throwable;
    }
}
