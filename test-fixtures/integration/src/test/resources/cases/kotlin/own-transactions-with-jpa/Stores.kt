package shop

import jakarta.persistence.EntityManager
import jakarta.persistence.LockModeType
import java.util.Objects
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.context.ApplicationEventPublisher
import org.springframework.context.event.EventListener
import org.springframework.dao.DataAccessException
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Propagation
import org.springframework.transaction.annotation.Transactional

/** JPA writes an entity when the transaction that has loaded it commits. */
class Stores {

    @Service class Billing : Worker() {
        @Autowired lateinit var rows: JobRows
        @Autowired lateinit var invoices: Invoices
        @Autowired lateinit var manager: EntityManager
        @Autowired lateinit var events: ApplicationEventPublisher

        data class Billed(val id: Long)

        @Transactional
        fun derivedLock(job: Job) {
            rows.findByIdAndLeaseEpoch(job.id, job.epoch).orElseThrow { Lost() }
            invoices.findById(job.id).ifPresent { invoice -> invoice.setTotal(job.amount) }
            events.publishEvent(Billed(job.id))
        }

        @EventListener
        fun audit(event: Billed) {
            jdbc.update("INSERT INTO audit (id) VALUES (?)", event.id)
        }

        @Transactional
        fun declaredLock(job: Job) {
            if (Objects.nonNull(rows.lock(job.id, job.epoch))) {
                val invoice = Invoice()
                invoice.setTotal(job.amount)
                invoices.save(invoice)
            }
        }

        @Transactional
        fun finishLast(job: Job) {
            manager.find(Invoice::class.java, job.id).total = job.amount
            if (rows.finish(job.id, job.epoch) == 0) {
                throw Lost()
            }
        }

        @Transactional
        fun lockMode(job: Job) {
            manager.createQuery("SELECT j FROM JobRow j WHERE j.id = :id AND j.leaseEpoch = :epoch", JobRow::class.java)
                    .setParameter("id", job.id)
                    .setParameter("epoch", job.epoch)
                    .setLockMode(LockModeType.PESSIMISTIC_WRITE)
                    .getSingleResult()
            manager.remove(manager.find(Invoice::class.java, job.id))
        }

        @Transactional
        fun noLock(job: Job) {
            rows.readByIdAndLeaseEpoch(job.id, job.epoch).orElseThrow()
            // expect: UnfencedWrite
            invoices.deleteById(job.id)

        }

        @Transactional
        fun eitherColumn(job: Job) {
            rows.findByIdOrLeaseEpoch(job.id, job.epoch).orElseThrow()
            // expect: UnfencedWrite
            invoices.deleteById(job.id)

        }

        @Transactional
        fun flushedAfterDeadlock(job: Job) {
            queue.lock(job)
            // expect: UnfencedWrite
            invoices.findById(job.id).orElseThrow().setTotal(job.amount)

            try {
                jdbc.update("UPDATE counter SET n = n + 1")
            } catch (e: DataAccessException) {
                return
            }
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        fun loadedInside(job: Job) {
            queue.lock(job)
            invoices.findById(job.id).orElseThrow().setTotal(job.amount)
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        fun loadedByTheCaller(job: Job, invoice: Invoice) {
            queue.lock(job)
            // expect: UnfencedWrite
            invoice.setTotal(job.amount)

        }
    }
}
