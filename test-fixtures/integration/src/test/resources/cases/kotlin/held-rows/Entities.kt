package shop

import dev.fencing.annotations.FencingEpoch
import jakarta.persistence.Entity
import jakarta.persistence.Id
import jakarta.persistence.LockModeType
import jakarta.persistence.Table
import java.util.Optional
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.jpa.repository.Lock
import org.springframework.data.jpa.repository.Query
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

/** The entity that a claim check has returned and locked may be changed. */
class Entities {
    @Entity(name = "Row") @Table(name = "jobs") class Row {
        @Id var id: Long = 0
        var status: String? = null
        var worker: String? = null
        var leaseEpoch: Long = 0
        var steps: Int = 0
        @jakarta.persistence.ManyToOne lateinit var parent: Row

        fun finishParent() {
            parent.finish()
        }

        fun finish() {
            status = "done"
            worker = null
        }

        fun restart() {
            steps = 0
            leaseEpoch = 0
        }
    }

    interface Rows : JpaRepository<Row, Long> {
        @Lock(LockModeType.PESSIMISTIC_WRITE) @Query("SELECT r FROM Row r WHERE r.id = :id AND r.leaseEpoch = :epoch AND r.status = 'claimed'") fun held(id: Long, @FencingEpoch epoch: Long): Optional<Row>
    }

    @Service class Finished : Worker() {
        @Autowired lateinit var rows: Rows

        @Transactional fun run(job: Job) {
            rows.held(job.id, job.epoch).orElseThrow().finish()
        }
    }

    @Service class ChangedAndSaved : Worker() {
        @Autowired lateinit var rows: Rows

        @Transactional fun run(job: Job) {
            val row = rows.held(job.id, job.epoch).orElseThrow()
            row.steps++
            rows.save(row)
        }
    }

    @Service class ChangedIfPresent : Worker() {
        @Autowired lateinit var rows: Rows

        @Transactional fun run(job: Job) {
            rows.held(job.id, job.epoch).ifPresent { row -> row.finish() }
        }
    }

    @Service class ChangedByReference : Worker() {
        @Autowired lateinit var rows: Rows

        @Transactional fun run(job: Job) {
            rows.held(job.id, job.epoch).ifPresent(Row::finish)
        }
    }

    @Service class LoadedAfterCheck : Worker() {
        @Autowired lateinit var rows: Rows

        @Transactional fun run(job: Job) {
            queue.lock(job)
            rows.findById(job.id).orElseThrow().finish()
        }
    }

    @Service class KeyOfLoadedEntity : Worker() {
        @Autowired lateinit var rows: Rows

        fun run(id: Long, @FencingEpoch epoch: Long) {
            bill(rows.findById(id).orElseThrow().id, epoch)
        }

        fun bill(id: Long, @FencingEpoch epoch: Long) {
            tx.executeWithoutResult { status ->
                rows.held(id, epoch).orElseThrow()
                jdbc.update(Queue.BILL, 1, id)
            }
        }
    }

    @Service class WrongKeyOfOtherEntity : Worker() {
        @Autowired lateinit var rows: Rows

        fun run(job: Job) {
            // expect: UnfencedWrite
            bill(rows.findById(job.amount).orElseThrow().id, job.epoch)
        }

        fun bill(id: Long, @FencingEpoch epoch: Long) {
            tx.executeWithoutResult { status ->
                rows.held(id, epoch).orElseThrow()
                jdbc.update(Queue.BILL, 1, id)
            }
        }
    }

    @Service class ClaimedInEarlierTransaction : Worker() {
        @Autowired lateinit var rows: Rows
        @Autowired lateinit var claims: WithClaim.Claims

        fun run(id: Long) {
            for (job in claims.claim(id)) {
                tx.executeWithoutResult { status -> rows.held(job.id, job.epoch).orElseThrow().finish() }
            }
        }
    }

    @Service class WrongOtherEntity : Worker() {
        @Autowired lateinit var rows: Rows

        @Transactional fun run(job: Job) {
            rows.held(job.id, job.epoch).orElseThrow()
            // expect: UnfencedAcknowledgement
            rows.findById(job.amount).orElseThrow().finish()
        }
    }

    @Service class WrongParent : Worker() {
        @Autowired lateinit var rows: Rows

        @Transactional fun run(job: Job) {
            // expect: UnfencedAcknowledgement
            rows.held(job.id, job.epoch).orElseThrow().finishParent()
        }
    }

    @Service class WrongGeneratedMapping : Worker() {
        @Autowired lateinit var rows: Rows

        interface Mapping {
            fun copy(from: Job, to: Row)
        }
        lateinit var mapping: Mapping

        @Transactional fun run(job: Job) {
            val row = rows.held(job.id, job.epoch).orElseThrow()
            mapping.copy(job, row)
            // expect: UnfencedAcknowledgement
            rows.save(row)
        }
    }

    @Service class WrongFallback : Worker() {
        @Autowired lateinit var rows: Rows

        @Transactional fun run(job: Job) {
            // expect: UnfencedAcknowledgement
            rows.held(job.id, job.epoch).orElseGet { rows.getReferenceById(job.id) }.finish()
        }
    }

    @Service class WrongLoadedBeforeClaim : Worker() {
        @Autowired lateinit var rows: Rows
        @Autowired lateinit var claims: WithClaim.Claims
        @Autowired lateinit var store: Store

        @Transactional fun run(id: Long) {
            rows.findById(id)
            claims.claim(id).forEach(store::finish)
        }

        @Service class Store : Worker() {
            @Autowired lateinit var rows: Rows

            @Transactional fun finish(job: Job) {
                // expect: UnfencedAcknowledgement
                rows.held(job.id, job.epoch).orElseThrow().finish()
            }
        }
    }

    @Service class WrongDetachedCopy : Worker() {
        @Autowired lateinit var rows: Rows

        @Transactional fun run(job: Job, copy: Row) {
            rows.held(job.id, job.epoch).orElseThrow().finish()
            // expect: UnfencedAcknowledgement
            rows.save(copy)
        }
    }

    @Service class WrongSavedInLaterTransaction : Worker() {
        @Autowired lateinit var rows: Rows

        fun run(job: Job) {
            val row = tx.execute { status -> rows.held(job.id, job.epoch).orElseThrow() }!!
            tx.executeWithoutResult { status ->
                queue.lock(job)
                // expect: UnfencedAcknowledgement
                rows.save(row)
            }
        }
    }

    @Service class WrongLoweredEpoch : Worker() {
        @Autowired lateinit var rows: Rows

        @Transactional fun run(job: Job) {
            // expect: UnfencedAcknowledgement
            rows.held(job.id, job.epoch).orElseThrow().restart()
        }
    }

    @Service class WrongLoweredAfterSave : Worker() {
        @Autowired lateinit var rows: Rows

        @Transactional fun run(job: Job) {
            // expect: UnfencedAcknowledgement
            rows.save(rows.held(job.id, job.epoch).orElseThrow()).restart()
        }
    }

    @Service class WrongNewHolder : Worker() {
        @Autowired lateinit var rows: Rows

        @Transactional fun run(job: Job, next: String) {
            // expect: UnfencedAcknowledgement
            rows.held(job.id, job.epoch).orElseThrow().worker = next
        }
    }

    @Service class WrongFlushUndoesNewEpoch : Worker() {
        @Autowired lateinit var rows: Rows

        @Transactional fun run(job: Job) {
            // expect: UnfencedAcknowledgement
            rows.held(job.id, job.epoch).orElseThrow().steps++
            jdbc.update("UPDATE jobs SET status = 'pending', lease_epoch = lease_epoch + 1 WHERE id = ?", job.id)
        }
    }
}
