package com.example.desk

import dev.fencing.annotations.FencedJob
import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.NonJobWriter
import java.util.concurrent.Executor
import org.springframework.data.repository.findByIdOrNull
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Async
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Propagation
import org.springframework.transaction.annotation.Transactional

@Transactional(readOnly = true)
class Sweeper {
    lateinit var tickets: Tickets
    lateinit var jdbc: JdbcTemplate
    lateinit var archive: Archive
    lateinit var editor: Editor
    lateinit var executor: Executor

    class Archive(private val tickets: Tickets) {

        @FencedWrite("ticket")
        fun purge(id: Long) = tickets.deleteById(id)
    }

    @Service
    @NonJobWriter(tables = ["ticket"], reason = "the help desk's form")
    class Editor(private val tickets: Tickets, private val sweeper: Sweeper) {

        fun close(id: Long) = tickets.findByIdOrNull(id)!!.close()

        // expect: none
        fun sweepNow() = sweeper.sweep()

        // The annotation on the class does not apply to a job.
        // expect: none
        @FencedJob("tidy", transactions = FencedJob.Transactions.ONE)
        fun tidy() = removeAll()

        private fun removeAll() = tickets.deleteAll()
    }

    // expect: none
    @Scheduled(cron = "@hourly")
    @FencedJob(value = "sweep", minInterval = "5m", transactions = FencedJob.Transactions.ONE)
    fun sweep() {
        tickets.findAll().forEach(Ticket::close)
        tickets.save(Ticket())
        jdbc.update("UPDATE ticket SET closed = true")
        archive.purge(1)
        remove(2)
    }

    private fun remove(id: Long) {
        jdbc.update("DELETE FROM ticket WHERE id = ?", id)
    }

    // expect: none
    @Async
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    @FencedJob("close-#{#id}", transactions = FencedJob.Transactions.ONE, ifTaken = FencedJob.IfTaken.SKIP)
    fun close(id: Long) = tickets.findById(id).orElseThrow().close()

    // expect: UnfencedWrite
    @FencedJob("later", transactions = FencedJob.Transactions.ONE)
    fun onAnotherThread() = executor.execute { tickets.deleteAll() }

    // expect: none
    @FencedJob("edit", transactions = FencedJob.Transactions.ONE)
    fun throughTheForm() = editor.close(1)

    // expect: InvalidAllowance
    @FencedJob("both", transactions = FencedJob.Transactions.ONE)
    @NonJobWriter(tables = ["ticket"], reason = "also a form")
    fun both() = tickets.deleteAll()

    // expect: UnproxiedJob, UnfencedWrite
    @FencedJob("final", transactions = FencedJob.Transactions.ONE)
    final fun isFinal() {
        tickets.deleteAll()
    }

    // expect: UnproxiedJob
    @FencedJob("private", transactions = FencedJob.Transactions.ONE)
    private fun isPrivate() {}

    companion object {
        // expect: UnproxiedJob
        @JvmStatic
        @FencedJob("static", transactions = FencedJob.Transactions.ONE)
        fun isStatic() {}
    }

    data class InDataClass(val name: String) {
        // expect: UnproxiedJob
        @FencedJob("record", transactions = FencedJob.Transactions.ONE)
        fun run() {}
    }
}
