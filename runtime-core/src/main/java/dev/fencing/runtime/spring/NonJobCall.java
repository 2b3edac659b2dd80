package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.fence.ThreadScope;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Runs a method of a {@code @NonJobWriter}, so that the guards of every wrapped pool accept its writes. */
final class NonJobCall {

    /** Set while a writer with {@code background = true} runs, which also speaks for the writers that it calls. */
    private static final ThreadLocal<Boolean> IS_DELIBERATE = new ThreadLocal<>();

    private NonJobCall() {}

    /**
     * @param unwrapped declares the writes to a pool that has no wrapper; null if there is none
     * @param watch checks the thread before each write; null for a writer that is meant to run in the background
     */
    static @Nullable Object proceed(
            MethodInvocation call, @Nullable FencedTransactions unwrapped, @Nullable BackgroundWrites watch)
            throws Throwable {
        if (ThreadScope.isInJob()) {
            return call.proceed();
        }
        boolean wasDeliberate = IS_DELIBERATE.get() != null;
        Runnable beforeWrite = watch == null || wasDeliberate ? () -> {} : () -> watch.check(call.getMethod());
        coverCallersTransaction(beforeWrite);
        ThreadScope scope = ThreadScope.nonJob(beforeWrite);
        try (scope) {
            if (watch == null) {
                IS_DELIBERATE.set(true);
            }
            return unwrapped == null || unwrapped.isWrapped()
                    ? call.proceed()
                    : unwrapped.nonJobScope().run(call::proceed);
        } finally {
            if (watch == null && !wasDeliberate) {
                IS_DELIBERATE.remove();
            }
        }
    }

    /** JPA may write the method's changes only when the caller's transaction commits, after the method has returned. */
    private static void coverCallersTransaction(Runnable beforeWrite) {
        if (TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.isActualTransactionActive()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                && TransactionSynchronizationManager.getSynchronizations().stream()
                        .noneMatch(UntilCommit.class::isInstance)) {
            TransactionSynchronizationManager.registerSynchronization(new UntilCommit(beforeWrite));
        }
    }

    /** Keeps a non-job scope open while its transaction is the thread's current one. */
    private static final class UntilCommit implements TransactionSynchronization, PriorityOrdered {
        private final Runnable beforeWrite;
        private ThreadScope scope;
        private boolean isCommitted;

        UntilCommit(Runnable beforeWrite) {
            this.beforeWrite = beforeWrite;
            this.scope = ThreadScope.nonJob(beforeWrite);
        }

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
                scope = ThreadScope.nonJob(beforeWrite);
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
