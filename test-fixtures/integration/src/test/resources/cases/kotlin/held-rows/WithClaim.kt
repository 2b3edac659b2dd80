package shop

import dev.fencing.annotations.ClaimStatement
import dev.fencing.annotations.FencingEpoch
import java.util.UUID
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

/** A claim that has found its row fences the writes of its own transaction. */
class WithClaim {
    data class Task(val id: Long, @FencingEpoch val ticket: UUID)

    @Service class Claims : Worker() {
        @ClaimStatement fun claim(id: Long): List<Job> {
            return jdbc.query("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending' RETURNING lease_epoch", { row, n -> Job(id, row.getLong("lease_epoch"), 1) }, id)
        }

        @ClaimStatement fun batch(): List<Task> {
            val ticket = UUID.randomUUID()
            return jdbc.query("UPDATE batches SET status = 'claimed', ticket = ? WHERE status = 'pending' RETURNING id", { row, n -> Task(row.getLong("id"), ticket) }, ticket)
        }
    }

    @Service class InClaimMethod : Worker() {
        @ClaimStatement @Transactional fun claim(id: Long): Task? {
            val ticket = UUID.randomUUID()
            val count = jdbc.update("UPDATE tasks SET status = 'claimed', ticket = ? WHERE id = ? AND status = 'pending'", ticket, id)
            if (count == 0) {
                return null
            }
            jdbc.update(Queue.BILL, 1, id)
            return Task(id, ticket)
        }
    }

    @Service class AfterInsert : Worker() {
        @ClaimStatement @Transactional fun claim(id: Long): Task? {
            val ticket = UUID.randomUUID()
            jdbc.update("INSERT INTO tasks (id, status, ticket) VALUES (?, 'claimed', ?)", id, ticket)
            jdbc.update(Queue.BILL, 1, id)
            return Task(id, ticket)
        }
    }

    @Service class WrongAfterSkippedInsert : Worker() {
        @ClaimStatement @Transactional fun claim(id: Long): Task? {
            val ticket = UUID.randomUUID()
            val count = jdbc.update("INSERT INTO tasks (id, status, ticket) VALUES (?, 'claimed', ?) ON CONFLICT DO NOTHING", id, ticket)
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, 1, id)
            return if (count == 0) null else Task(id, ticket)
        }
    }

    @Service class ForEachReturnedRow : Worker() {
        @ClaimStatement @Transactional fun claim(): List<Job> {
            val won = jdbc.query("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING id, lease_epoch", { row, n -> Job(row.getLong("id"), row.getLong("lease_epoch"), 1) })
            for (job in won) {
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
            return won
        }
    }

    @Service class WrongForEachCandidate : Worker() {
        @ClaimStatement @Transactional fun claim(ids: List<Long>): List<Job> {
            val won = jdbc.query("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING id, lease_epoch", { row, n -> Job(row.getLong("id"), row.getLong("lease_epoch"), 1) })
            if (!won.isEmpty()) {
                // expect: UnfencedWrite
                ids.forEach { id -> jdbc.update(Queue.BILL, 1, id) }
            }
            return won
        }
    }

    @Service class InCaller : Worker() {
        @Autowired lateinit var claims: Claims

        @Scheduled @Transactional fun run() {
            for (job in claims.claim(1)) {
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
        }
    }

    @Service class WrongLoserWritesToo : Worker() {
        @ClaimStatement @Transactional fun claim(id: Long): Task? {
            val ticket = UUID.randomUUID()
            val count = jdbc.update("UPDATE tasks SET status = 'claimed', ticket = ? WHERE id = ? AND status = 'pending'", ticket, id)
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, 1, id)
            return if (count == 0) null else Task(id, ticket)
        }
    }

    @Service class WrongCallerIgnoresResult : Worker() {
        @Autowired lateinit var claims: Claims

        @Scheduled @Transactional fun run() {
            val won = claims.claim(1)
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, won.size, 1)
        }
    }

    @Service class WrongClaimHasCommitted : Worker() {
        @Autowired lateinit var claims: Claims

        @Scheduled fun run() {
            val won = tx.execute { status -> claims.claim(1) }!!
            tx.executeWithoutResult { status ->
                for (job in won) {
                    // expect: UnfencedWrite
                    jdbc.update(Queue.BILL, job.amount, job.id)
                }
            }
        }
    }

    @Service class WrongOldResult : Worker() {
        @Autowired lateinit var claims: Claims

        fun run(old: Job) {
            store(old.id, old.amount)
        }

        fun store(id: Long, result: Long) {
            tx.executeWithoutResult { status ->
                for (job in claims.claim(id)) {
                    // expect: UnfencedWrite
                    jdbc.update(Queue.BILL, result, job.id)
                }
            }
        }
    }

    @Service class WrongResultOfPreviousRound : Worker() {
        @Autowired lateinit var claims: Claims

        @Scheduled fun run() {
            var sum: Long = 0
            while (sum < 9) {
                sum = step(sum)
            }
        }
        fun step(sum: Long): Long {
            return tx.execute { status ->
                for (job in claims.claim(1)) {
                    queue.lock(job)
                    // expect: UnfencedWrite
                    jdbc.update(Queue.BILL, sum, job.id)
                    return@execute job.amount
                }
                0L
            }!!
        }
    }

    @Service class TicketWithoutKey : Worker() {
        @Transactional fun run(task: Task) {
            if (jdbc.update("UPDATE tasks SET status = 'done' WHERE ticket = ?", task.ticket) == 1) {
                jdbc.update(Queue.BILL, 1, task.id)
            }
        }
    }

    @Service class WrongTicketOfBatchWithoutKey : Worker() {
        @Transactional fun run(task: Task) {
            if (jdbc.update("UPDATE batches SET status = 'done' WHERE ticket = ?", task.ticket) > 0) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, 1, task.id)
            }
        }
    }
}
