package com.example.cinema;

import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.FencedWrite;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;

class Seats {
    record Lapsed() {}

    record Sold() {}

    ApplicationEventPublisher publisher;
    JdbcTemplate jdbc;

    // expect: none
    @FencedJob(value = "sweep", transactions = FencedJob.Transactions.ONE)
    public void sweep() {
        publisher.publishEvent(new Lapsed());
        publisher.publishEvent(new Sold());
    }

    // expect: UnfencedWrite
    public void sell() {
        publisher.publishEvent(new Sold());
    }

    // expect: none
    @EventListener
    @FencedWrite("seat")
    public void sold(Sold event) {
        jdbc.update("UPDATE seat SET taken = true");
    }

    // expect: none
    @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
    @FencedWrite("seat")
    public void beforeCommit(Lapsed event) {
        jdbc.update("UPDATE seat SET taken = false");
    }

    // expect: none
    @TransactionalEventListener
    @FencedWrite("seat")
    public void afterCommit(Lapsed event) {
        jdbc.update("UPDATE seat SET taken = false");
    }

    // expect: UnfencedWrite
    @Async
    @EventListener
    @FencedWrite("seat")
    public void later(Lapsed event) {
        jdbc.update("UPDATE seat SET taken = false");
    }

    // expect: UnfencedWrite
    @EventListener
    @FencedWrite("seat")
    public void started(ContextRefreshedEvent event) {
        jdbc.update("UPDATE seat SET taken = false");
    }
}
