package shop

import dev.fencing.annotations.ClaimStatement
import dev.fencing.annotations.NonJobWriter
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

/** A finding stands where the missing step belongs. */
class Callers {

    @Service class Poller : Worker() {
        @Autowired lateinit var store: Store

        @ClaimStatement
        fun claim(): List<Job> {
            return jdbc.query("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING id, lease_epoch", { row, number -> Job(row.getLong("id"), row.getLong("lease_epoch"), 1) })
        }

        fun find(id: Long): Job {
            return jdbc.queryForObject("SELECT lease_epoch FROM jobs WHERE id = ?", { row, number -> Job(id, row.getLong(1), 1) }, id)
        }

        @Scheduled(fixedDelay = 1000)
        fun poll() {
            for (job in claim()) {
                store.checked(job)
                store.forgotten(job)
                // expect: FencedResultIgnored
                store.returnsFalse(job)

                store.callsItself(job)
                tx.executeWithoutResult { status -> store.needsTransaction(job) }
                // expect: UnfencedWrite
                store.needsTransaction(job)

                // expect: UnfencedWrite
                Store().checked(job)

                // expect: EpochNotFromClaim, UnfencedWrite
                store.checked(find(job.id))

                store.locks(job)
                // expect: EpochNotFromClaim
                store.locks(find(job.id))

            }
        }
    }

    @Service class Store : Worker() {
        @Autowired lateinit var invoices: Invoices

        @Transactional
        fun checked(job: Job) {
            queue.lock(job)
            invoices.add(job.id, job.amount)
        }

        @Transactional
        fun forgotten(job: Job) {
            // expect: UnfencedWrite
            invoices.add(job.id, job.amount)

        }

        @Transactional
        fun returnsFalse(job: Job): Boolean {
            // expect: UnfencedWrite
            invoices.add(job.id, job.amount)

            return queue.holds(job)
        }

        @Transactional
        fun locks(job: Job) {
            queue.lock(job)
        }

        fun callsItself(job: Job) {
            // expect: UnfencedWrite
            checked(job)

        }

        fun needsTransaction(job: Job) {
            queue.lock(job)
            invoices.add(job.id, job.amount)
        }

        @NonJobWriter(tables = ["invoice"], reason = "serves a request")
        fun correct(id: Long) {
            invoices.add(id, 1)
        }
    }
}
