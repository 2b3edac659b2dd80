package com.example.depot

import dev.fencing.annotations.FencedJob
import dev.fencing.annotations.NonJobWriter
import dev.fencing.runtime.CurrentJob
import dev.fencing.runtime.NamedLeases
import dev.fencing.runtime.spring.FencedJobs
import java.time.Duration
import java.util.concurrent.ExecutorService
import org.springframework.context.ApplicationEventPublisher
import org.springframework.scheduling.annotation.Async
import org.springframework.stereotype.Component
import org.springframework.transaction.annotation.Propagation
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.event.TransactionalEventListener
import org.springframework.web.bind.annotation.PostMapping

@Component
class Threads(
    private val dao: Dao,
    private val desk: Desk,
    private val helper: Helper,
    private val jobs: FencedJobs,
    private val pool: ExecutorService,
    private val events: ApplicationEventPublisher,
) {
    private lateinit var leases: NamedLeases

    class Closed

    // expect: none
    @FencedJob("carried", transactions = FencedJob.Transactions.ONE)
    fun carried() {
        pool.submit(CurrentJob.carry { dao.close() }).get()
        val task = Runnable(desk::close)
        pool.submit(CurrentJob.carry(task)).get()
        helper.inParallel(dao::close)
        helper.apart(dao::close)
        Task(dao).run()
        pool.execute(CurrentJob.carry(Task(dao)))
        events.publishEvent(Closed())
    }

    // expect: none
    @TransactionalEventListener
    fun afterCommit(event: Closed) = dao.close()

    @FencedJob("left", transactions = FencedJob.Transactions.ONE)
    fun left() {
        // expect: UnfencedWrite
        pool.execute { dao.close() }

        // expect: UnfencedWrite
        pool.execute(desk::close)

        // expect: UnfencedWrite
        helper.later()

        // expect: UnfencedWrite
        pool.execute(Task(dao))

        // There is no job to carry on that thread.
        // expect: UnfencedWrite
        pool.execute { CurrentJob.carry { dao.close() }.run() }

        // expect: UnfencedWrite
        CurrentJob.runUnfenced { desk.close() }
    }

    @PostMapping("/close")
    fun request() {
        // expect: none
        helper.later()
        pool.execute(desk::close)
        jobs.executeFencedIfFree<Exception>("each") { dao.close() }
        helper.asJob(dao::close)

        // expect: UnfencedWrite
        leases.runIfFree("lease only", "worker", Duration.ofMinutes(1)) { desk.close() }

        // expect: UnfencedWrite
        helper.asJob { pool.execute(desk::close) }
    }

    class Task(private val dao: Dao) : Runnable {
        override fun run() = dao.close()
    }

    @Component
    class Helper(private val desk: Desk, private val pool: ExecutorService) {

        fun inParallel(task: () -> Unit) = pool.execute(CurrentJob.carry(task))

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        fun apart(task: () -> Unit) = task()

        @FencedJob(value = "any", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
        fun asJob(task: () -> Unit) = task()

        @Async
        fun later() = desk.close()
    }

    @NonJobWriter(tables = ["parcel"], reason = "bulk edits")
    class Bulk(private val background: Background) {
        fun start() = background.close()
    }

    @Component
    class Background(private val dao: Dao) {

        // The scope of a non-job writer ends with its thread.
        // expect: UnfencedWrite
        @Async
        fun close() = dao.close()
    }
}
