package com.example.desk;

import dev.fencing.annotations.*;
import java.util.concurrent.Executor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Transactional(readOnly = true)
public class Sweeper {
    Tickets tickets;
    JdbcTemplate jdbc;
    Archive archive;
    Editor editor;
    Executor executor;

    static class Archive {
        Tickets tickets;

        @FencedWrite("ticket")
        public void purge(long id) {
            tickets.deleteById(id);
        }
    }

    @NonJobWriter(tables = "ticket", reason = "the help desk's form")
    static class Editor {
        Tickets tickets;
        Sweeper sweeper;

        public void close(long id) {
            tickets.findById(id).orElseThrow().close();
        }

        // expect: none
        public void sweepNow() {
            sweeper.sweep();
        }

        // The annotation on the class does not apply to a job.
        // expect: none
        @FencedJob(value = "tidy", transactions = FencedJob.Transactions.ONE)
        public void tidy() {
            removeAll();
        }

        private void removeAll() {
            tickets.deleteAll();
        }
    }

    // expect: none
    @Scheduled(cron = "@hourly")
    @FencedJob(value = "sweep", minInterval = "5m", transactions = FencedJob.Transactions.ONE)
    public void sweep() {
        tickets.findAll().forEach(Ticket::close);
        tickets.save(new Ticket());
        jdbc.update("UPDATE ticket SET closed = true");
        archive.purge(1);
        remove(2);
    }

    private void remove(long id) {
        jdbc.update("DELETE FROM ticket WHERE id = ?", id);
    }

    // expect: none
    @Async
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    @FencedJob(value = "close-#{#id}", transactions = FencedJob.Transactions.ONE, ifTaken = FencedJob.IfTaken.SKIP)
    public void close(long id) {
        tickets.findById(id).orElseThrow().close();
    }

    // expect: UnfencedWrite
    @FencedJob(value = "later", transactions = FencedJob.Transactions.ONE)
    public void onAnotherThread() {
        executor.execute(() -> tickets.deleteAll());
    }

    // expect: none
    @FencedJob(value = "edit", transactions = FencedJob.Transactions.ONE)
    public void throughTheForm() {
        editor.close(1);
    }

    // expect: InvalidAllowance
    @FencedJob(value = "both", transactions = FencedJob.Transactions.ONE)
    @NonJobWriter(tables = "ticket", reason = "also a form")
    public void both() {
        tickets.deleteAll();
    }

    // expect: UnproxiedJob, UnfencedWrite
    @FencedJob(value = "final", transactions = FencedJob.Transactions.ONE)
    public final void isFinal() {
        tickets.deleteAll();
    }

    // expect: UnproxiedJob
    @FencedJob(value = "private", transactions = FencedJob.Transactions.ONE)
    private void isPrivate() {}

    // expect: UnproxiedJob
    @FencedJob(value = "static", transactions = FencedJob.Transactions.ONE)
    public static void isStatic() {}

    record InRecord() {
        // expect: UnproxiedJob
        @FencedJob(value = "record", transactions = FencedJob.Transactions.ONE)
        public void run() {}
    }
}
