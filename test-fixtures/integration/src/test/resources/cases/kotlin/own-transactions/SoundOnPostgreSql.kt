package shop

import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

/** These statements are not valid on MySQL. */
class SoundOnPostgreSql {

    @Service class PresentsToGuards : Worker() {
        @Transactional
        fun run(job: Job) {
            queue.lock(job)
            jdbc.queryForObject("SELECT set_config('fencing.epoch', CAST(? AS text), true)", String::class.java, job.epoch)
            jdbc.update(Queue.BILL, job.amount, job.id)
        }
    }
}
