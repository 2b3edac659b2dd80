package example;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

record Job(long id, @FencingEpoch long epoch) {}

record Claimed(Job job) {}

record Committed(Job job) {}

@Service
class Jobs {
    @Autowired JdbcTemplate jdbc;

    @ClaimStatement
    public List<Job> claim() {
        return jdbc.query("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING id, lease_epoch",
                (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch")));
    }

    public void complete(Job job) {
        if (jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ?", job.id(), job.epoch()) == 0) {
            throw new IllegalStateException();
        }
    }

    @Async
    public void completeLater(Job job) { complete(job); }

    @Async
    @EventListener
    public void on(Claimed event) { complete(event.job()); }

    @Async
    @TransactionalEventListener
    public void on(Committed event) { complete(event.job()); }
}

record Task(Jobs jobs, Job job) implements Runnable {
    @Override
    public void run() { jobs.complete(job); }
}

/** Another thread may get a claim only after it has committed, because a rollback lets the next claim have the same epoch. */
@Service
class Worker {
    @Autowired Jobs jobs;
    @Autowired Executor pool;
    @Autowired TransactionTemplate template;
    @Autowired ApplicationEventPublisher events;
    BlockingQueue<Job> queue;

    // expect: EpochNotFromClaim
    @Transactional
    public void executor() {
        for (Job job : jobs.claim()) pool.execute(() -> jobs.complete(job));
    }

    // expect: EpochNotFromClaim
    @Transactional
    public void future() {
        for (Job job : jobs.claim()) CompletableFuture.runAsync(() -> jobs.complete(job));
    }

    // expect: EpochNotFromClaim
    @Transactional
    public void thread() {
        for (Job job : jobs.claim()) new Thread(() -> jobs.complete(job)).start();
    }

    // expect: EpochNotFromClaim
    @Transactional
    public void task() {
        for (Job job : jobs.claim()) pool.execute(new Task(jobs, job));
    }

    // expect: EpochNotFromClaim
    @Transactional
    public void helper() {
        jobs.claim().forEach(this::dispatch);
    }

    // expect: EpochNotFromClaim
    @Transactional
    public void asynchronousMethod() {
        for (Job job : jobs.claim()) jobs.completeLater(job);
    }

    // expect: EpochNotFromClaim
    @Transactional
    public void asynchronousListener() {
        for (Job job : jobs.claim()) events.publishEvent(new Claimed(job));
    }

    // expect: EpochNotFromClaim
    @Transactional
    public void queue() {
        queue.addAll(jobs.claim());
    }

    // expect: none
    @Transactional
    public void listenerAfterCommit() {
        for (Job job : jobs.claim()) events.publishEvent(new Committed(job));
    }

    // expect: none
    @Transactional
    public void taskThatOnlyLogs() {
        for (Job job : jobs.claim()) pool.execute(() -> System.out.println(job));
    }

    // expect: none
    @Transactional
    public void afterCommit() {
        for (Job job : jobs.claim()) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() { dispatch(job); }
            });
        }
    }

    // expect: none
    public void afterTemplate() {
        for (Job job : template.execute(status -> jobs.claim())) dispatch(job);
    }

    private void dispatch(Job job) { pool.execute(() -> jobs.complete(job)); }
}
