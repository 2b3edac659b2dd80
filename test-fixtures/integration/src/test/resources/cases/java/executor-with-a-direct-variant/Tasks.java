package com.example.depot;

import dev.fencing.annotations.FencedJob;
import java.util.concurrent.Executor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

class Tasks {

    interface Runner {
        void start(Runnable task);

        default void submit(Runnable task) {
            start(task);
        }
    }

    static class Direct implements Runner {
        @Override
        public void start(Runnable task) {
            task.run();
        }
    }

    static class Pooled implements Runner {
        Executor pool;

        @Override
        public void start(Runnable task) {
            pool.execute(task);
        }
    }

    static class Purge {
        JdbcTemplate jdbc;

        @FencedJob(value = "purge", transactions = FencedJob.Transactions.ONE)
        public void run() {
            jdbc.update("DELETE FROM parcel");
        }
    }

    Pooled runner;
    Purge purge;
    JdbcTemplate jdbc;

    // The task is the one cause, so its caller has no finding.
    // expect: none
    @Scheduled(fixedDelay = 1000)
    void tick() {
        later();
    }

    // expect: UnfencedWrite
    void later() {
        runner.submit(() -> jdbc.update("DELETE FROM parcel"));
    }

    // The job starts on another thread, outside this transaction.
    // expect: none
    @Transactional
    public void edit() {
        runner.submit(() -> purge.run());
    }
}
