package shop

import io.micrometer.observation.Observation
import java.io.IOException
import java.io.InputStream
import java.io.OutputStream
import java.io.Reader
import org.springframework.dao.DataAccessException
import org.springframework.jdbc.core.RowCallbackHandler
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional
import org.springframework.util.StreamUtils

/** Each way in which the code can leave before its last check counts. */
class WaysOut {
    class Skipped : RuntimeException()

    @Service class WrongClosesReader : Worker() {
        @Transactional fun run(job: Job, reader: Reader) {
            reader.use {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
            queue.lock(job)
        }
    }

    @Service class ClosesReaderAndRollsBack : Worker() {
        @Transactional(rollbackFor = [IOException::class]) fun run(job: Job, reader: Reader) {
            reader.use {
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
            queue.lock(job)
        }
    }

    @Service class WrongFlushesStream : Worker() {
        @Transactional fun run(job: Job, out: OutputStream) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)
            out.flush()
            queue.lock(job)
        }
    }

    @Service class WrongDrainsStream : Worker() {
        @Transactional fun run(job: Job, input: InputStream) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)
            StreamUtils.drain(input)
            queue.lock(job)
        }
    }

    @Service class WrongNamesCharset : Worker() {
        @Transactional fun run(job: Job, text: String) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)
            java.net.URLEncoder.encode(text, "unknown")
            queue.lock(job)
        }
    }

    @Service class UsesStringBeforeCheck : Worker() {
        @Transactional fun run(job: Job, text: String) {
            jdbc.update(Queue.BILL, job.amount, job.id)
            text.trim()
            queue.lock(job)
        }
    }

    @Service class WrongHandlerThrows : Worker() {
        lateinit var handler: RowCallbackHandler

        @Transactional fun run(job: Job) {
            try {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)
                jdbc.query("SELECT 1", handler)
                queue.lock(job)
            } catch (e: Skipped) {
                return
            }
        }
    }

    @Service class WrongIteratorThrows : Worker() {
        lateinit var lines: Iterable<Long>

        @Transactional fun run(job: Job) {
            try {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)
                for (line in lines) {
                    continue
                }
                queue.lock(job)
            } catch (e: Skipped) {
                return
            }
        }
    }

    @Service class SkipsBadNumbers : Worker() {
        @Transactional fun run(job: Job, lines: List<String>) {
            queue.lock(job)
            for (line in lines) {
                try {
                    jdbc.update(Queue.BILL, Integer.parseInt(line), job.id)
                } catch (e: NumberFormatException) {
                    continue
                }
            }
        }
    }

    @Service class WrongSkipsFailedStatements : Worker() {
        @Transactional fun run(job: Job, lines: List<String>) {
            queue.lock(job)
            for (line in lines) {
                try {
                    // expect: UnfencedWrite
                    jdbc.update(Queue.BILL, Integer.parseInt(line), job.id)
                } catch (e: DataAccessException) {
                    continue
                }
            }
        }
    }

    @Service class WrongBadNumberSkipsCheck : Worker() {
        @Transactional fun run(job: Job, line: String) {
            try {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)
                Integer.parseInt(line)
                queue.lock(job)
            } catch (e: NumberFormatException) {
                return
            }
        }
    }

    @Service class WrongCursorDoesNotThrow : Worker() {
        @Transactional fun run(job: Job) {
            jdbc.queryForRowSet(Queue.LOCK, job.id, job.epoch).first()
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)
        }
    }

    @Service class ObservedCheck : Worker() {
        lateinit var observation: Observation

        @Transactional fun run(job: Job) {
            observation.observe { queue.lock(job) }
            observation.observe {
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
        }
    }

    @Service class WrongObservedCheckOnlyLeavesCallback : Worker() {
        lateinit var observation: Observation

        @Transactional fun run(job: Job) {
            observation.observe {
                if (!queue.holds(job)) {
                    return@observe
                }
            }
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)
        }
    }

    @Service class WrongObservationOnlyWraps : Worker() {
        lateinit var observation: Observation

        @Transactional fun run(job: Job) {
            observation.wrap { queue.lock(job) }
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)
        }
    }
}
