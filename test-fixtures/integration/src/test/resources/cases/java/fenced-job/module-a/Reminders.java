package com.example.desk;

import dev.fencing.annotations.FencedJob;
import java.util.concurrent.Executor;
import org.springframework.context.annotation.Bean;

public class Reminders implements Runnable {
    Tickets tickets;
    Executor executor;
    Reminders injected;
    Reminders created;

    @Override
    @FencedJob(value = "reminders", transactions = FencedJob.Transactions.ONE)
    public void run() {
        tickets.deleteAll();
    }

    @FencedJob(value = "report", transactions = FencedJob.Transactions.ONE)
    public void report() {}

    // expect: none
    void throughTheProxy() {
        injected.run();
        executor.execute(injected);
        executor.execute(injected::run);
        bean().run();
    }

    @Bean
    Reminders bean() {
        return new Reminders();
    }

    // expect: UnfencedWrite
    void itself() {
        run();
    }

    // expect: UnproxiedJob
    void writesNothing() {
        this.report();
    }

    // expect: UnfencedWrite
    void reference() {
        executor.execute(this::run);
    }

    // expect: UnfencedWrite
    void handedOver() {
        executor.execute(this);
    }

    // expect: UnfencedWrite
    void fromAnInnerClass() {
        new Object() {
            void go() {
                Reminders.this.run();
            }
        }.go();
    }

    void create() {
        created = new Reminders();
        start(new Reminders());
    }

    // expect: UnfencedWrite
    void fromAField() {
        created.run();
    }

    // expect: UnfencedWrite
    private void start(Reminders job) {
        job.run();
    }

    // The writes are fenced, but by another lease.
    // expect: UnproxiedJob
    @FencedJob(value = "all", transactions = FencedJob.Transactions.ONE)
    public void fromAnotherJob() {
        run();
    }
}
