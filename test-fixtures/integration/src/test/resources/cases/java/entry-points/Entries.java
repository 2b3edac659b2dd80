package com.example.depot;

import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.NonJobWriter;
import dev.fencing.annotations.UnfencedWriteAllowed;
import jakarta.annotation.PostConstruct;
import java.util.TimerTask;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.context.request.WebRequestInterceptor;

class Entries {
    record Arrived() {}

    record Lost() {}

    record Unsent() {}

    Desk desk;
    Middle middle;
    ApplicationEventPublisher events;
    ApplicationContext context;

    // expect: none
    @PostMapping("/arrive")
    public void request() {
        middle.viaDesk();
        events.publishEvent(new Arrived());
    }

    // expect: none
    @Async
    @TransactionalEventListener
    public void on(Arrived event) {
        desk.close();
    }

    // The path is reported once, at its last call before code that accepted paths share.
    // expect: UnfencedWrite
    @PostMapping("/close")
    public void undeclared() {
        middle.direct();
    }

    @FencedJob(value = "fenced", transactions = FencedJob.Transactions.ONE)
    public void fenced() {
        middle.direct();
        nightly();
    }

    // A job calls it too, but so does the scheduler.
    // expect: UnfencedWrite
    @Scheduled(cron = "@daily")
    public void nightly() {
        events.publishEvent(new Lost());
    }

    // expect: none
    @EventListener
    public void on(Lost event) {
        middle.viaDesk();
    }

    // expect: UnfencedWrite
    @Scheduled(cron = "@daily")
    public void lookedUp() {
        context.getBean(Middle.class).direct();
    }

    // expect: UnknownEntryPoint
    @EventListener
    public void on(Unsent event) {
        desk.close();
    }

    // One warning covers the method.
    // expect: UnknownEntryPoint
    public void calledByName() {
        desk.close();
        middle.viaDesk();
    }

    // expect: UnknownEntryPoint
    @PostConstruct
    void seed() {
        desk.close();
    }

    // expect: none
    @NonJobWriter(tables = "parcel", reason = "seed data")
    @EventListener
    public void started(ContextRefreshedEvent event) {
        desk.close();
    }

    static class Middle {
        Dao dao;
        Desk desk;

        void direct() {
            dao.close();
        }

        void viaDesk() {
            desk.close();
        }
    }

    record Runner(Desk desk) implements CommandLineRunner {
        // expect: UnknownEntryPoint
        @Override
        public void run(String... arguments) {
            desk.close();
        }
    }

    static class Reaper extends TimerTask {
        Desk desk;

        // expect: UnfencedWrite
        @Override
        public void run() {
            desk.close();
        }
    }

    abstract static class Visits implements WebRequestInterceptor {
        Desk desk;

        // expect: none
        @Override
        public void preHandle(WebRequest request) {
            desk.close();
        }
    }

    static class Cycle {
        Dao dao;

        // The two methods have no other caller.
        // expect: none
        void pong(Cycle other) {
            other.pang(this);
        }

        // expect: UnfencedWrite
        void pang(Cycle other) {
            other.pong(this);
            dao.close();
        }
    }

    static class Repair {
        Dao dao;

        // The allowance ends the path.
        // expect: none
        @UnfencedWriteAllowed(tables = "parcel", reason = "closing twice does no harm")
        void close() {
            dao.close();
        }

        // expect: none
        @Scheduled(cron = "@daily")
        void run() {
            close();
        }
    }
}
