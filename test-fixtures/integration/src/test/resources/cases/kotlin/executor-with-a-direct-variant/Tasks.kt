package com.example.depot

import dev.fencing.annotations.FencedJob
import java.util.concurrent.Executor
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.transaction.annotation.Transactional

sealed interface Runner {
    fun start(task: () -> Unit)

    fun submit(task: () -> Unit) = start(task)
}

object Direct : Runner {
    override fun start(task: () -> Unit) = task()
}

class Pooled(private val pool: Executor) : Runner {
    override fun start(task: () -> Unit) = pool.execute(task)
}

open class Purge(private val jdbc: JdbcTemplate) {
    @FencedJob("purge", transactions = FencedJob.Transactions.ONE)
    open fun run() {
        jdbc.update("DELETE FROM parcel")
    }
}

open class Tasks(private val runner: Pooled, private val purge: Purge, private val jdbc: JdbcTemplate) {
    // The task is the one cause, so its caller has no finding.
    // expect: none
    @Scheduled(fixedDelay = 1000)
    fun tick() = later()

    // expect: UnfencedWrite
    fun later() = runner.submit { jdbc.update("DELETE FROM parcel") }

    // The job starts on another thread, outside this transaction.
    // expect: none
    @Transactional
    open fun edit() = runner.submit { purge.run() }
}
