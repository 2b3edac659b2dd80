package com.example.desk

import dev.fencing.annotations.FencedJob
import java.util.concurrent.Executor
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration

@Configuration
class Reminders : Runnable {
    lateinit var tickets: Tickets
    lateinit var executor: Executor
    lateinit var injected: Reminders
    private lateinit var created: Reminders

    @FencedJob("reminders", transactions = FencedJob.Transactions.ONE)
    override fun run() = tickets.deleteAll()

    @FencedJob("report", transactions = FencedJob.Transactions.ONE)
    fun report() {}

    // expect: none
    fun throughTheProxy() {
        injected.run()
        executor.execute(injected)
        executor.execute(injected::run)
        bean().run()
    }

    @Bean
    fun bean() = Reminders()

    // expect: UnfencedWrite
    fun itself() = run()

    // expect: UnproxiedJob
    fun writesNothing() = this.report()

    // expect: UnfencedWrite
    fun reference() = executor.execute(this::run)

    // expect: UnfencedWrite
    fun handedOver() = executor.execute(this)

    // expect: UnfencedWrite
    fun fromAnInnerClass() {
        object {
            fun go() = this@Reminders.run()
        }.go()
    }

    fun create() {
        created = Reminders()
        start(Reminders())
    }

    // expect: UnfencedWrite
    fun fromAField() = created.run()

    // expect: UnfencedWrite
    private fun start(job: Reminders) = job.run()

    // The writes are fenced, but by another lease.
    // expect: UnproxiedJob
    @FencedJob("all", transactions = FencedJob.Transactions.ONE)
    fun fromAnotherJob() = run()
}
