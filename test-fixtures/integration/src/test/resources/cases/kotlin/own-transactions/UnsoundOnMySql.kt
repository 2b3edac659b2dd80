package shop

import org.springframework.dao.DataAccessException
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

/** MySQL ends these transactions between the check and the write, and goes on. */
class UnsoundOnMySql {

    @Service class CaughtDeadlock : Worker() {
        @Transactional
        fun run(job: Job) {
            queue.lock(job)
            try {
                jdbc.update("UPDATE contended SET n = n + 1 WHERE id = 1")
            } catch (e: DataAccessException) {
                System.getLogger("shop").log(System.Logger.Level.DEBUG, "not counted")
            }
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)

        }
    }

    @Service class DeadlockCaughtInCallee : Worker() {
        @Transactional
        fun run(job: Job) {
            queue.lock(job)
            count()
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)

        }

        private fun count(): Boolean {
            try {
                return jdbc.update("UPDATE contended SET n = n + 1 WHERE id = 1") > 0
            } catch (e: RuntimeException) {
                return false
            }
        }
    }

    @Service class ImplicitCommit : Worker() {
        @Transactional
        fun run(job: Job) {
            queue.lock(job)
            jdbc.execute("TRUNCATE TABLE scratch")
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)

        }
    }

    @Service class ImplicitCommitInHelper : Worker() {
        @Transactional
        fun run(job: Job) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)

            execute("ANALYZE TABLE scratch")
            queue.lock(job)
        }

        private fun execute(sql: String) {
            jdbc.execute(sql)
        }
    }

    @Service class CountIsNeverNull : Worker() {
        @Transactional
        fun run(job: Job) {
            if (jdbc.queryForObject("SELECT COUNT(*) FROM jobs WHERE id = ? AND lease_epoch = ? FOR UPDATE", Long::class.java, job.id, job.epoch) != null) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)

            }
        }
    }
}
