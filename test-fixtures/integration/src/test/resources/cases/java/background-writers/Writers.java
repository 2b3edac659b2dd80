package com.example.depot;

import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.NonJobWriter;
import dev.fencing.runtime.CurrentJob;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

class Writers {

    @Service
    @NonJobWriter(tables = "parcel", reason = "statistics", background = true)
    static class Statistics {
        JdbcTemplate jdbc;
        Executor pool;

        // expect: none
        @Scheduled(fixedDelay = 1000)
        public void count() {
            jdbc.update("UPDATE parcel SET views = views + 1");
        }

        // The proxy has returned when the task runs, whatever the annotation says.
        // expect: UnfencedWrite
        public void countLater() {
            pool.execute(this::count);
        }
    }

    @Service
    @NonJobWriter(tables = "parcel", reason = "the web UI")
    static class Desk {
        JdbcTemplate jdbc;
        Executor pool;
        Statistics statistics;
        Library library;
        Desk self;

        public void close() {
            jdbc.update("UPDATE parcel SET state = 'closed'");
        }

        public void tasks() {
            // expect: UnfencedWrite
            CompletableFuture.runAsync(() -> close());

            // expect: UnfencedWrite
            new Thread(() -> jdbc.update("DELETE FROM parcel")).start();

            // expect: UnfencedWrite
            later(this::close);

            // These pass through a proxy on the other thread.
            // expect: none
            pool.execute(() -> statistics.count());
            pool.execute(() -> self.close());

            // Nothing says that this callback leaves the thread.
            // expect: none
            library.call(() -> close());
        }

        private void later(Runnable task) {
            pool.execute(task);
        }
    }

    interface Library {
        void call(Runnable callback);
    }

    @Service
    static class Jobs {
        Statistics statistics;
        JdbcTemplate jdbc;
        ScheduledExecutorService timer;

        // expect: none
        @Scheduled(fixedDelay = 1000)
        public void withoutLease() {
            statistics.count();
        }

        @FencedJob(value = "jobs", transactions = FencedJob.Transactions.ONE)
        public void withLease() {
            // expect: none
            timer.execute(() -> statistics.count());

            // expect: UnfencedWrite
            CurrentJob.runUnfenced(() -> statistics.count());
        }

        // The annotation of a method that starts a job does not cover the job.
        // expect: UnfencedWrite
        @NonJobWriter(tables = "parcel", reason = "startup")
        public void start() {
            timer.scheduleAtFixedRate(() -> jdbc.update("DELETE FROM parcel"), 1, 1, TimeUnit.HOURS);
        }
    }
}
