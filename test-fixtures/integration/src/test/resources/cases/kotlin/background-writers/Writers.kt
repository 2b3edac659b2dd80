package com.example.depot

import dev.fencing.annotations.FencedJob
import dev.fencing.annotations.NonJobWriter
import dev.fencing.runtime.CurrentJob
import java.util.concurrent.CompletableFuture
import java.util.concurrent.Executor
import java.util.concurrent.ScheduledExecutorService
import java.util.concurrent.TimeUnit
import kotlin.concurrent.thread
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

@Service
@NonJobWriter(tables = ["parcel"], reason = "statistics", background = true)
class Statistics(private val jdbc: JdbcTemplate, private val pool: Executor) {
    // expect: none
    @Scheduled(fixedDelay = 1000)
    fun count() {
        jdbc.update("UPDATE parcel SET views = views + 1")
    }

    // The proxy has returned when the task runs, whatever the annotation says.
    // expect: UnfencedWrite
    fun countLater() = pool.execute(::count)
}

@Service
@NonJobWriter(tables = ["parcel"], reason = "the web UI")
class Desk(
    private val jdbc: JdbcTemplate,
    private val pool: Executor,
    private val statistics: Statistics,
    private val library: Library,
) {
    lateinit var self: Desk

    fun close() {
        jdbc.update("UPDATE parcel SET state = 'closed'")
    }

    fun tasks() {
        // expect: UnfencedWrite
        CompletableFuture.runAsync { close() }

        // expect: UnfencedWrite
        thread { jdbc.update("DELETE FROM parcel") }

        // expect: UnfencedWrite
        later(::close)

        // These pass through a proxy on the other thread.
        // expect: none
        pool.execute { statistics.count() }
        pool.execute { self.close() }

        // Nothing says that this callback leaves the thread.
        // expect: none
        library.call { close() }
    }

    private fun later(task: () -> Unit) = pool.execute(task)
}

interface Library {
    fun call(callback: () -> Unit)
}

@Service
class Jobs(private val statistics: Statistics, private val jdbc: JdbcTemplate, private val timer: ScheduledExecutorService) {
    // expect: none
    @Scheduled(fixedDelay = 1000)
    fun withoutLease() = statistics.count()

    @FencedJob("jobs", transactions = FencedJob.Transactions.ONE)
    fun withLease() {
        // expect: none
        timer.execute { statistics.count() }

        // expect: UnfencedWrite
        CurrentJob.runUnfenced { statistics.count() }
    }

    // The annotation of a method that starts a job does not cover the job.
    // expect: UnfencedWrite
    @NonJobWriter(tables = ["parcel"], reason = "startup")
    fun start() {
        timer.scheduleAtFixedRate({ jdbc.update("DELETE FROM parcel") }, 1, 1, TimeUnit.HOURS)
    }
}
