package shop

import java.io.IOException
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

class JdkExceptions {

    @Service class UncheckedBesideAThrowsClause : Worker() {
        @Transactional(rollbackFor = [IOException::class])
        fun run(job: Job) {
            // expect: none
            jdbc.update(Queue.BILL, job.amount, job.id)

            if (!queue.finish(job)) {
                throw IllegalStateException()
            }
        }
    }

    @Service class CheckedOfJavaLang : Worker() {
        @Transactional
        fun run(job: Job) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)

            if (!queue.finish(job)) {
                throw InterruptedException()
            }
        }
    }

    @Service class CaughtAsItsSuperclass : Worker() {
        @Transactional
        fun run(job: Job) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)

            try {
                if (!queue.finish(job)) {
                    throw NumberFormatException()
                }
            } catch (lost: IllegalArgumentException) {
                return
            }
        }
    }
}
