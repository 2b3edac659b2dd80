package shop

import dev.fencing.annotations.FencedWrite
import java.sql.PreparedStatement
import java.sql.SQLException
import java.util.function.Consumer
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.jpa.repository.Modifying
import org.springframework.data.jpa.repository.Query
import org.springframework.jdbc.datasource.DataSourceUtils
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

/** After its check, a transaction may change the job's row by the same key. */
class ByKey {
    @Service class AfterCheck : Worker() {
        @Transactional fun run(job: Job) {
            queue.lock(job)
            jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id)
        }
    }

    @Service class InHelper : Worker() {
        @Transactional fun run(job: Job) {
            if (queue.finish(job)) {
                step(job)
            }
        }

        fun step(job: Job) {
            jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id)
        }
    }

    @Service class InRepository : Worker() {
        @Autowired lateinit var steps: Steps

        @Transactional fun run(job: Job) {
            queue.lock(job)
            steps.finish(job.id)
        }

        interface Steps : JpaRepository<Entities.Row, Long> {
            @Modifying @Query("UPDATE Row r SET r.status = 'done' WHERE r.id = :id") fun finish(id: Long)
        }
    }

    @Service class OnPreparedStatement : Worker() {
        @Transactional fun run(job: Job) {
            queue.lock(job)
            DataSourceUtils.getConnection(pool).prepareStatement("UPDATE jobs SET steps = 1 WHERE id = ?").use { update ->
                update.setLong(1, job.id)
                update.executeUpdate()
            }
        }
    }

    @Service class EachOfBatch : Worker() {
        @Transactional fun run(all: List<Job>) {
            for (job in all) {
                if (queue.holds(job)) {
                    jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id)
                }
            }
        }
    }

    @Service class WrongWithoutTransaction : Worker() {
        fun run(job: Job) {
            queue.lock(job)
            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id)
        }
    }

    @Service class WrongUntestedCheck : Worker() {
        @Transactional fun run(job: Job) {
            // expect: FencedResultIgnored
            queue.holds(job)

            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id)
        }
    }

    @Service class WrongAfterCommit : Worker() {
        fun run(job: Job) {
            tx.executeWithoutResult { status -> queue.lock(job) }
            tx.executeWithoutResult { status ->
                // expect: UnfencedAcknowledgement
                jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id)
            }
        }
    }

    @Service class WrongOtherJob : Worker() {
        @Transactional fun run(own: Job, job: Job) {
            queue.lock(own)
            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id)
        }
    }

    @Service class WrongOtherField : Worker() {
        @Transactional fun run(job: Job) {
            queue.lock(job)
            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE jobs SET steps = 1 WHERE id = ?", job.amount)
        }
    }

    @Service class WrongFurtherRows : Worker() {
        @Transactional fun run(job: Job) {
            queue.lock(job)
            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE jobs SET steps = 1 WHERE id = ? OR parent = ?", job.id, job.id)
        }
    }

    @Service class WrongOtherTable : Worker() {
        @Transactional fun run(job: Job) {
            queue.lock(job)
            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE tasks SET steps = 1 WHERE id = ?", job.id)
        }
    }

    @Service class WrongOnlyFirstOfBatch : Worker() {
        @Transactional fun run(all: List<Job>) {
            var isFirst = true
            for (job in all) {
                if (isFirst) {
                    queue.lock(job)
                }
                isFirst = false
                // expect: UnfencedAcknowledgement
                jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id)
            }
        }
    }

    @Service class WrongSecondCaller : Worker() {
        @Transactional fun run(job: Job) {
            queue.lock(job)
            step(job)
        }

        fun report(job: Job) {
            step(job)
        }

        fun step(job: Job) {
            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id)
        }
    }

    @Service class WrongCalledByLibrary : Worker(), Consumer<Job> {
        @Transactional fun run(job: Job) {
            queue.lock(job)
            accept(job)
        }

        override fun accept(job: Job) {
            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id)
        }
    }

    @Service class WrongAcknowledgesWhenClosed(val job: Job) : Worker(), AutoCloseable {
        override fun close() {
            // expect: FencedResultIgnored
            queue.finish(job)
        }
    }

    @Service class WrongLoweredEpoch : Worker() {
        @Transactional fun run(job: Job) {
            queue.lock(job)
            // expect: UnfencedClaim
            jdbc.update("UPDATE jobs SET lease_epoch = 0 WHERE id = ?", job.id)
        }
    }

    @Service class WrongNewHolder : Worker() {
        @Transactional fun run(job: Job, next: String) {
            queue.lock(job)
            // expect: UnfencedClaim
            jdbc.update("UPDATE jobs SET status = 'claimed', worker = ? WHERE id = ?", next, job.id)
        }
    }

    @Service class CheckedInsert : Worker() {
        @FencedWrite("stock") @Transactional fun run(job: Job): Boolean {
            if (jdbc.update("INSERT INTO stock AS s (id, writer_epoch) VALUES (1, ?) ON CONFLICT (id) DO UPDATE SET writer_epoch = ? WHERE s.writer_epoch < ?", job.epoch, job.epoch, job.epoch) == 0) {
                throw Lost()
            }
            queue.lock(job)
            return true
        }
    }

    @Service class WrongInsertCommitsAnyway : Worker() {
        @FencedWrite("stock") @Transactional fun run(job: Job): Boolean {
            // expect: UnfencedInsert
            if (jdbc.update("INSERT INTO stock AS s (id, writer_epoch) VALUES (1, ?) ON CONFLICT (id) DO UPDATE SET writer_epoch = ? WHERE s.writer_epoch < ?", job.epoch, job.epoch, job.epoch) == 0) {
                throw Lost()
            }
            return queue.holds(job)
        }
    }
}
