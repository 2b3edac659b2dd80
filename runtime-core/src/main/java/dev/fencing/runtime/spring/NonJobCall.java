package dev.fencing.runtime.spring;

import dev.fencing.runtime.WriteScope;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Runs a method of a {@code @NonJobWriter}, so that the guards of every wrapped pool accept its writes. */
final class NonJobCall {
    private NonJobCall() {}

    /** @param unwrapped declares the writes to a pool that has no wrapper; null if there is none */
    static @Nullable Object proceed(MethodInvocation call, @Nullable FencedTransactions unwrapped) throws Throwable {
        if (WriteScope.isInJob()) {
            return call.proceed();
        }
        coverCallersTransaction();
        WriteScope scope = WriteScope.nonJob();
        try (scope) {
            return unwrapped == null || unwrapped.isWrapped()
                    ? call.proceed()
                    : unwrapped.nonJobScope().run(call::proceed);
        }
    }

    /** JPA may write the method's changes only when the caller's transaction commits, after the method has returned. */
    private static void coverCallersTransaction() {
        if (TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.isActualTransactionActive()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                && TransactionSynchronizationManager.getSynchronizations().stream()
                        .noneMatch(UntilCommit.class::isInstance)) {
            TransactionSynchronizationManager.registerSynchronization(new UntilCommit());
        }
    }

    /** Keeps a non-job scope open while its transaction is the thread's current one. */
    private static final class UntilCommit implements TransactionSynchronization, PriorityOrdered {
        private WriteScope scope = WriteScope.nonJob();
        private boolean isCommitted;

        /** Runs before the application's after-commit callbacks, which are not part of the transaction. */
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void suspend() {
            scope.close();
        }

        @Override
        public void resume() {
            if (!isCommitted) {
                scope = WriteScope.nonJob();
            }
        }

        @Override
        public void afterCommit() {
            isCommitted = true;
            scope.close();
        }

        @Override
        public void afterCompletion(int status) {
            scope.close();
        }
    }
}
