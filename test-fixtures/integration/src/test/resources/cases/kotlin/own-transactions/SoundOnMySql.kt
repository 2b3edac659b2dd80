package shop

import org.springframework.beans.factory.annotation.Autowired
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

/** These statements are not valid on PostgreSQL. */
class SoundOnMySql {

    @Service class PresentsToGuards : Worker() {
        @Transactional
        fun run(job: Job) {
            queue.lock(job)
            jdbc.update("SET @fencing_epoch = ?", job.epoch)
            try {
                jdbc.update(Queue.BILL, job.amount, job.id)
            } finally {
                jdbc.update("SET @fencing_epoch = NULL")
            }
        }
    }

    @Service class CountUnderLock : Worker() {
        @Autowired lateinit var mapper: Statements

        @Transactional
        fun run(job: Job) {
            if (mapper.count(job) == 1) {
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
        }
    }
}
