package com.example.depot

import dev.fencing.annotations.FencedJob
import dev.fencing.annotations.NonJobWriter
import dev.fencing.annotations.UnfencedWriteAllowed
import jakarta.annotation.PostConstruct
import java.util.TimerTask
import org.springframework.beans.factory.getBean
import org.springframework.boot.CommandLineRunner
import org.springframework.context.ApplicationContext
import org.springframework.context.ApplicationEventPublisher
import org.springframework.context.event.ContextRefreshedEvent
import org.springframework.context.event.EventListener
import org.springframework.scheduling.annotation.Async
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.event.TransactionalEventListener
import org.springframework.web.bind.annotation.PostMapping
import org.springframework.web.context.request.WebRequest
import org.springframework.web.context.request.WebRequestInterceptor

sealed interface ParcelEvent {
    data object Arrived : ParcelEvent

    data object Lost : ParcelEvent

    data object Unsent : ParcelEvent
}

@Service
class Entries(
    private val desk: Desk,
    private val middle: Middle,
    private val events: ApplicationEventPublisher,
    private val context: ApplicationContext,
) {
    // expect: none
    @PostMapping("/arrive")
    fun request() {
        middle.viaDesk()
        events.publishEvent(ParcelEvent.Arrived)
    }

    // expect: none
    @Async
    @TransactionalEventListener
    fun on(event: ParcelEvent.Arrived) = desk.close()

    // The path is reported once, at its last call before code that accepted paths share.
    // expect: UnfencedWrite
    @PostMapping("/close")
    fun undeclared() = middle.direct()

    @FencedJob("fenced", transactions = FencedJob.Transactions.ONE)
    fun fenced() {
        middle.direct()
        nightly()
    }

    // A job calls it too, but so does the scheduler.
    // expect: UnfencedWrite
    @Scheduled(cron = "@daily")
    fun nightly() = events.publishEvent(ParcelEvent.Lost)

    // expect: none
    @EventListener
    fun on(event: ParcelEvent.Lost) = middle.viaDesk()

    // expect: UnfencedWrite
    @Scheduled(cron = "@daily")
    fun lookedUp() = context.getBean<Middle>().direct()

    // expect: UnknownEntryPoint
    @EventListener
    fun on(event: ParcelEvent.Unsent) = desk.close()

    // One warning covers the method.
    // expect: UnknownEntryPoint
    fun calledByName() {
        desk.close()
        middle.viaDesk()
    }

    // expect: UnknownEntryPoint
    @PostConstruct
    internal fun seed() = desk.close()

    // expect: none
    @NonJobWriter(tables = ["parcel"], reason = "seed data")
    @EventListener
    fun started(event: ContextRefreshedEvent) = desk.close()
}

class Middle(private val dao: Dao, private val desk: Desk) {
    fun direct() = dao.close()

    fun viaDesk() = desk.close()
}

class Runner(private val desk: Desk) : CommandLineRunner {
    // expect: UnknownEntryPoint
    override fun run(vararg arguments: String) = desk.close()
}

class Reaper(private val desk: Desk) : TimerTask() {
    // expect: UnfencedWrite
    override fun run() = desk.close()
}

abstract class Visits(private val desk: Desk) : WebRequestInterceptor {
    // expect: none
    override fun preHandle(request: WebRequest) = desk.close()
}

class Cycle(private val dao: Dao) {
    // The two methods have no other caller.
    // expect: none
    infix fun pong(other: Cycle) {
        other pang this
    }

    // expect: UnfencedWrite
    infix fun pang(other: Cycle) {
        other pong this
        dao.close()
    }
}

class Repair(private val dao: Dao) {
    // The allowance ends the path.
    // expect: none
    @UnfencedWriteAllowed(tables = ["parcel"], reason = "closing twice does no harm")
    fun close() = dao.close()

    // expect: none
    @Scheduled(cron = "@daily")
    fun run() = close()
}
