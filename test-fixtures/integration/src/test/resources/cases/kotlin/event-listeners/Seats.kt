package com.example.cinema

import dev.fencing.annotations.FencedJob
import dev.fencing.annotations.FencedWrite
import org.springframework.context.ApplicationEventPublisher
import org.springframework.context.event.ContextRefreshedEvent
import org.springframework.context.event.EventListener
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Async
import org.springframework.stereotype.Service
import org.springframework.transaction.event.TransactionPhase
import org.springframework.transaction.event.TransactionalEventListener

@Service
class Seats(private val publisher: ApplicationEventPublisher, private val jdbc: JdbcTemplate) {
    data object Lapsed

    class Sold

    // expect: none
    @FencedJob("sweep", transactions = FencedJob.Transactions.ONE)
    fun sweep() {
        publisher.publishEvent(Lapsed)
        publisher.publishEvent(Sold())
    }

    // expect: UnfencedWrite
    fun sell() = publisher.publishEvent(Sold())

    // expect: none
    @EventListener
    @FencedWrite("seat")
    fun sold(event: Sold) {
        jdbc.update("UPDATE seat SET taken = true")
    }

    // expect: none
    @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
    @FencedWrite("seat")
    fun beforeCommit(event: Lapsed) {
        jdbc.update("UPDATE seat SET taken = false")
    }

    // expect: none
    @TransactionalEventListener
    @FencedWrite("seat")
    fun afterCommit(event: Lapsed) {
        jdbc.update("UPDATE seat SET taken = false")
    }

    // expect: UnfencedWrite
    @Async
    @EventListener
    @FencedWrite("seat")
    fun later(event: Lapsed) {
        jdbc.update("UPDATE seat SET taken = false")
    }

    // expect: UnfencedWrite
    @EventListener
    @FencedWrite("seat")
    fun started(event: ContextRefreshedEvent) {
        jdbc.update("UPDATE seat SET taken = false")
    }
}
