package shop

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.NonJobWriter
import dev.fencing.runtime.NamedLeases
import dev.fencing.runtime.spring.FencedJobs
import dev.fencing.runtime.spring.FencedTransactions
import jakarta.persistence.EntityManager
import java.time.Duration
import org.springframework.batch.item.ItemProcessor
import org.springframework.beans.factory.ObjectProvider
import org.springframework.context.event.EventListener
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.transaction.annotation.Isolation
import org.springframework.transaction.annotation.Propagation
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.support.TransactionSynchronization
import org.springframework.transaction.support.TransactionSynchronizationManager

interface Archiving {
    fun archive()
}

class ArchivingImpl(private val em: EntityManager) : Archiving {
    @FencedWrite("line")
    override fun archive() = em.remove(em.getReference(Line::class.java, 1L))
}

interface Lines : JpaRepository<Line, Long>, Archiving {
    @FencedWrite("line")
    fun zero(id: Long) { getReferenceById(id).amount = 0 }

    // expect: UnfencedWrite
    fun zeroAll() = findAll().forEach { it.amount = 0 }

    // expect: none
    fun deleteByAmount(amount: Long)
}

@Transactional(propagation = Propagation.REQUIRES_NEW)
annotation class Separate

abstract class BaseJob(private val jobs: FencedJobs) {
    fun run() { jobs.runIfFree<Exception>("a") { work() } }

    @FencedWrite
    abstract fun work()
}

class ArchiveJob(jobs: FencedJobs, private val lines: Lines, private val extensions: Extensions) : BaseJob(jobs) {
    override fun work() {
        lines.archive()
        lines.zero(1)
        extensions.separate()
        extensions.listen(lines.getReferenceById(1L))

        // The callback runs on the job's thread, before the job ends.
        // expect: none
        TransactionSynchronizationManager.registerSynchronization(object : Late {
            override fun afterCommit() = lines.zero(1)
        })
    }

    interface Late : TransactionSynchronization
}

@NonJobWriter(tables = ["line"], reason = "web edits")
open class JobAndWeb(private val jobs: FencedJobs, private val lines: Lines) {
    private lateinit var leases: NamedLeases

    open fun edit() = clear()

    @Scheduled(fixedRate = 1)
    open fun run() {
        jobs.runIfFree<Exception>("a") { clear() }

        // expect: UnfencedWrite
        leases.runIfFree("a", "worker", Duration.ofMinutes(1)) { clear() }
    }

    private fun clear() = lines.deleteAll()
}

open class Extensions(private val lines: Lines, private val provider: ObjectProvider<ArchiveJob>) : ItemProcessor<Line, Line> {
    fun outside(job: ArchiveJob) {
        job.run()

        // expect: UnfencedWrite
        job.work()

        // expect: UnfencedWrite
        provider.getObject().work()

        // expect: UnfencedWrite
        lines.archive()

        // expect: UnfencedWrite
        lines.zero(1)
    }

    // expect: UnfencedWrite
    override fun process(line: Line) = line.apply { amount++ }

    // expect: none
    @FencedWrite @Separate open fun separate() = lines.deleteAll()

    // expect: UnfencedWrite
    @EventListener fun listen(line: Line) { line.amount++ }
}

class Options(private val jobs: FencedJobs, private val transactions: FencedTransactions, private val jdbc: JdbcTemplate, private val lines: Lines) {
    private lateinit var leases: NamedLeases

    @Scheduled(cron = "@daily")
    fun nightly() {
        jobs.withIsolation(Isolation.SERIALIZABLE).runIfFree<Exception>("a") { lines.getReferenceById(1L).amount++ }

        val slow = jobs.withMinInterval(Duration.ofMinutes(5)).withIsolation(Isolation.REPEATABLE_READ)
        slow.runIfFree<Exception>("a") { jdbc.update("DELETE FROM line") }

        leases.runIfFree("a", "worker", Duration.ofMinutes(1)) { execution ->
            transactions.withIsolation(Isolation.SERIALIZABLE).runInTransaction<Exception>(execution) { lines.deleteAll() }

            // expect: UnfencedWrite
            lines.deleteAll()
        }
    }
}
