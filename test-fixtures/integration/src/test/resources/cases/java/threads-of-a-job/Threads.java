package com.example.depot;

import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.NonJobWriter;
import dev.fencing.runtime.CurrentJob;
import dev.fencing.runtime.NamedLeases;
import dev.fencing.runtime.spring.FencedJobs;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.web.bind.annotation.PostMapping;

class Threads {
    private NamedLeases leases;
    record Closed() {}

    Dao dao;
    Desk desk;
    Helper helper;
    FencedJobs jobs;
    ExecutorService pool;
    ApplicationEventPublisher events;

    // expect: none
    @FencedJob(value = "carried", transactions = FencedJob.Transactions.ONE)
    public void carried() throws Exception {
        pool.submit(CurrentJob.carry(() -> dao.close())).get();
        Runnable task = desk::close;
        pool.submit(CurrentJob.carry(task)).get();
        helper.inParallel(dao::close);
        helper.apart(dao::close);
        new Task(dao).run();
        pool.execute(CurrentJob.carry(new Task(dao)));
        events.publishEvent(new Closed());
    }

    // expect: none
    @TransactionalEventListener
    public void afterCommit(Closed event) {
        dao.close();
    }

    @FencedJob(value = "left", transactions = FencedJob.Transactions.ONE)
    public void left() {
        // expect: UnfencedWrite
        pool.execute(() -> dao.close());

        // expect: UnfencedWrite
        pool.execute(desk::close);

        // expect: UnfencedWrite
        helper.later();

        // expect: UnfencedWrite
        pool.execute(new Task(dao));

        // There is no job to carry on that thread.
        // expect: UnfencedWrite
        pool.execute(() -> CurrentJob.carry(() -> dao.close()).run());

        // expect: UnfencedWrite
        CurrentJob.runUnfenced(() -> desk.close());
    }

    @PostMapping("/close")
    public void request() throws Exception {
        // expect: none
        helper.later();
        pool.execute(desk::close);
        jobs.executeFencedIfFree("each", execution -> dao.close());
        helper.asJob(dao::close);

        // expect: UnfencedWrite
        leases.runIfFree("lease only", "worker", Duration.ofMinutes(1), execution -> desk.close());

        // expect: UnfencedWrite
        helper.asJob(() -> pool.execute(desk::close));
    }

    record Task(Dao dao) implements Runnable {
        @Override
        public void run() {
            dao.close();
        }
    }

    static class Helper {
        Desk desk;
        ExecutorService pool;

        void inParallel(Runnable task) {
            pool.execute(CurrentJob.carry(task));
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void apart(Runnable task) {
            task.run();
        }

        @FencedJob(value = "any", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
        public void asJob(Runnable task) {
            task.run();
        }

        @Async
        public void later() {
            desk.close();
        }
    }

    @NonJobWriter(tables = "parcel", reason = "bulk edits")
    static class Bulk {
        Background background;

        public void start() {
            background.close();
        }
    }

    static class Background {
        Dao dao;

        // The scope of a non-job writer ends with its thread.
        // expect: UnfencedWrite
        @Async
        public void close() {
            dao.close();
        }
    }
}
