package shop;

import dev.fencing.annotations.FencedJob;
import java.util.concurrent.Executor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

record Saved() {}

@Component
class Jobs {
    @FencedJob(value = "plain", transactions = FencedJob.Transactions.ONE)
    public void plain() {}

    // expect: JobInTransaction
    @FencedJob(value = "listening", transactions = FencedJob.Transactions.ONE)
    @TransactionalEventListener(Saved.class)
    public void listening() {}

    @FencedJob(value = "suspending", transactions = FencedJob.Transactions.ONE)
    @TransactionalEventListener(Saved.class)
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void suspending() {}

    @Async
    @FencedJob(value = "asynchronous", transactions = FencedJob.Transactions.ONE)
    @TransactionalEventListener(Saved.class)
    public void asynchronous() {}
}

@Component
class Listeners {
    Jobs jobs;
    Executor executor;

    @TransactionalEventListener
    public void on(Saved event) {
        // expect: JobInTransaction
        jobs.plain();

        // expect: JobInTransaction
        helper();

        // expect: none
        jobs.suspending();
        jobs.asynchronous();
        executor.execute(() -> jobs.plain());
        new Thread(() -> helper()).start();
    }

    @Async
    @TransactionalEventListener
    public void onOtherThread(Saved event) {
        jobs.plain();
    }

    @TransactionalEventListener
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    public void outside(Saved event) {
        jobs.plain();
    }

    @Transactional
    public void save() {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                // expect: JobInTransaction
                jobs.plain();

                // expect: none
                executor.execute(jobs::plain);
            }
        });

        // expect: JobInTransaction
        later(jobs::plain);
    }

    // This is no synchronization, despite its name.
    public void afterCommit() {
        jobs.plain();
    }

    private void helper() {
        jobs.plain();
    }

    private static void later(Runnable task) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                task.run();
            }
        });
    }
}

class Callback implements TransactionSynchronization {
    Jobs jobs;

    @Override
    public void afterCompletion(int status) {
        // expect: JobInTransaction
        jobs.plain();
    }
}
