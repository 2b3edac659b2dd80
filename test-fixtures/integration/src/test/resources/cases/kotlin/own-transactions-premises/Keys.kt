package shop

import dev.fencing.annotations.ClaimStatement
import dev.fencing.annotations.FencingEpoch
import java.util.HashMap
import java.util.UUID
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.jdbc.core.namedparam.BeanPropertySqlParameterSource
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate
import org.springframework.jdbc.core.simple.JdbcClient
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

/** The checked row must be that of the job whose values are written. */
class Keys {
    data class Batch(val ids: List<Long>, @FencingEpoch val ticket: UUID)

    data class Order(val id: Long, val job: Long, @FencingEpoch val epoch: Long)

    @Service class Claims : Worker() {
        @ClaimStatement fun all(): List<Order> {
            return jdbc.query("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING *", { row, n -> Order(row.getLong("order_id"), row.getLong("id"), row.getLong("lease_epoch")) })
        }

        @ClaimStatement fun one(id: Long): Long {
            return jdbc.queryForObject("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending' RETURNING lease_epoch", Long::class.java, id)!!
        }
    }

    @Service class KeyPassedApart : Worker() {
        @Autowired lateinit var store: Store

        @Service class Store : Worker() {
            @Transactional fun bill(id: Long, @FencingEpoch epoch: Long) {
                jdbc.queryForObject(Queue.LOCK, Long::class.java, id, epoch)
                jdbc.update(Queue.BILL, 1, id)
            }
        }

        fun run(job: Job) {
            val id: Long = job.id
            pass(job.epoch, id)
        }

        fun pass(@FencingEpoch epoch: Long, id: Long) {
            store.bill(id, epoch)
        }
    }

    @Service class WrongOtherFieldPassedApart : Worker() {
        @Autowired lateinit var store: Store

        @Service class Store : Worker() {
            @Transactional fun bill(id: Long, @FencingEpoch epoch: Long) {
                jdbc.queryForObject(Queue.LOCK, Long::class.java, id, epoch)
                jdbc.update(Queue.BILL, 1, id)
            }
        }

        fun run(job: Job) {
            // expect: UnfencedWrite
            pass(job.epoch, job.amount)
        }

        fun pass(@FencingEpoch epoch: Long, id: Long) {
            store.bill(id, epoch)
        }
    }

    @Service class KeyThatWasClaimed : Worker() {
        @Autowired lateinit var claims: Claims
        @Autowired lateinit var store: Store

        @Service class Store : Worker() {
            @Transactional fun bill(id: Long, @FencingEpoch epoch: Long) {
                jdbc.queryForObject(Queue.LOCK, Long::class.java, id, epoch)
                jdbc.update(Queue.BILL, 1, id)
            }
        }

        data class Due(val id: Long)

        fun run(all: List<Due>) {
            for (due in all) {
                store.bill(due.id, claims.one(due.id))
            }
        }
    }

    @Service class WrongKeyThatWasNotClaimed : Worker() {
        @Autowired lateinit var claims: Claims
        @Autowired lateinit var store: Store

        @Service class Store : Worker() {
            @Transactional fun bill(id: Long, @FencingEpoch epoch: Long) {
                jdbc.queryForObject(Queue.LOCK, Long::class.java, id, epoch)
                jdbc.update(Queue.BILL, 1, id)
            }
        }

        fun run(id: Long, other: Long) {
            // expect: UnfencedWrite
            store.bill(other, claims.one(id))
        }
    }

    @Service class FieldOfKeyColumn : Worker() {
        @Autowired lateinit var store: Store

        @Service class Store : Worker() {
            @Transactional fun bill(id: Long, @FencingEpoch epoch: Long) {
                jdbc.queryForObject(Queue.LOCK, Long::class.java, id, epoch)
                jdbc.update(Queue.BILL, 1, id)
            }
        }

        fun run(order: Order) {
            store.bill(order.job, order.epoch)
        }
    }

    @Service class WrongFieldNamedLikeKey : Worker() {
        @Autowired lateinit var store: Store

        @Service class Store : Worker() {
            @Transactional fun bill(id: Long, @FencingEpoch epoch: Long) {
                jdbc.queryForObject(Queue.LOCK, Long::class.java, id, epoch)
                jdbc.update(Queue.BILL, 1, id)
            }
        }

        fun run(order: Order) {
            // expect: UnfencedWrite
            store.bill(order.id, order.epoch)
        }
    }

    @Service class CopyOfJob : Worker() {
        fun run(job: Job) {
            bill(Job(job.id, job.epoch, 1))
        }

        fun bill(job: Job) {
            tx.executeWithoutResult { status ->
                queue.lock(job)
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
        }
    }

    @Service class WrongCopyWithOtherKey : Worker() {
        fun run(job: Job) {
            // expect: UnfencedWrite
            bill(Job(job.amount, job.epoch, job.id))
        }

        fun bill(job: Job) {
            tx.executeWithoutResult { status ->
                queue.lock(job)
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
        }
    }

    @Service class BoundFromRecord : Worker() {
        @Autowired lateinit var client: JdbcClient

        @Transactional fun run(job: Job) {
            if (client.sql("UPDATE jobs SET status = 'done' WHERE id = :id AND lease_epoch = :epoch AND status = 'claimed'").paramSource(job).update() == 1) {
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
        }
    }

    @Service class BoundFromProperties : Worker() {
        @Autowired lateinit var named: NamedParameterJdbcTemplate

        @Transactional fun run(job: Job) {
            if (named.update("UPDATE jobs SET status = 'done' WHERE id = :id AND lease_epoch = :epoch AND status = 'claimed'", BeanPropertySqlParameterSource(job)) == 1) {
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
        }
    }

    @Service class WrongBoundFromOtherField : Worker() {
        @Autowired lateinit var client: JdbcClient

        @Transactional fun run(job: Job) {
            if (client.sql("UPDATE jobs SET status = 'done' WHERE id = :amount AND lease_epoch = :epoch AND status = 'claimed'").paramSource(job).update() == 1) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
        }
    }

    @Service class WrongBoundFromOtherJob : Worker() {
        @Autowired lateinit var client: JdbcClient

        @Transactional fun run(job: Job, other: Job) {
            if (client.sql("UPDATE jobs SET status = 'done' WHERE id = :id AND lease_epoch = :epoch AND status = 'claimed'").paramSource(other).update() == 1) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
        }
    }

    @Service class EachRowOfBatch : Worker() {
        @Transactional fun run(batch: Batch) {
            batch.ids.forEach { id ->
                jdbc.queryForObject("SELECT id FROM tasks WHERE id = ? AND ticket = ? FOR UPDATE", Long::class.java, id, batch.ticket)
                jdbc.update(Queue.BILL, 1, id)
            }
        }
    }

    @Service class EachRowInOwnTransaction : Worker() {
        fun run(batch: Batch) {
            for (id in batch.ids) {
                bill(batch, id)
            }
        }

        fun bill(batch: Batch, id: Long) {
            tx.executeWithoutResult { status ->
                jdbc.queryForObject("SELECT id FROM tasks WHERE id = ? AND ticket = ? FOR UPDATE", Long::class.java, id, batch.ticket)
                jdbc.update(Queue.BILL, 1, id)
            }
        }
    }

    @Service class WrongFirstRowOfBatch : Worker() {
        @Transactional fun run(batch: Batch) {
            val id: Long = batch.ids.iterator().next()
            jdbc.queryForObject("SELECT id FROM tasks WHERE id = ? AND ticket = ? FOR UPDATE", Long::class.java, id, batch.ticket)
            for (each in batch.ids) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, 1, each)
            }
        }
    }

    @Service class WrongTotalInBean : Worker() {
        var total: Long = 0

        @Transactional fun run(job: Job) {
            total += job.amount
            queue.lock(job)
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, total, job.id)
            total = 0
        }
    }

    @Service class WrongBufferInOtherBean : Worker() {
        @Autowired lateinit var lines: Lines

        @Transactional fun run(job: Job) {
            lines.keep(job.id)
            queue.lock(job)
            for (id in lines.drain()) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, id)
            }
        }

        @Service class Lines {
            private val ids = ArrayList<Long>()

            fun keep(id: Long) {
                ids.add(id)
            }

            fun drain(): List<Long> {
                val all = ids.toList()
                ids.clear()
                return all
            }
        }
    }

    @Service class WrongSumsInMap : Worker() {
        val sums = HashMap<String, Long>()

        @Transactional fun run(job: Job) {
            sums.merge("all", job.amount, Long::plus)
            queue.lock(job)
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, sums.get("all"), job.id)
        }
    }

    @Service class TimerAndClock : Worker() {
        var spent: Long = 0
        var last: Long = 0

        @Transactional fun run(job: Job) {
            queue.lock(job)
            jdbc.update(Queue.BILL, price(job.amount), job.id)
        }
        fun price(amount: Long): Long {
            val now: Long = System.nanoTime()
            last = now
            spent += amount
            return amount + last
        }
    }

    @Service class ClaimedInHelper : Worker() {
        @Autowired lateinit var claims: Claims
        @Autowired lateinit var store: Store

        @Service class Store : Worker() {
            @Transactional fun bill(id: Long, @FencingEpoch epoch: Long) {
                jdbc.queryForObject(Queue.LOCK, Long::class.java, id, epoch)
                jdbc.update(Queue.BILL, 1, id)
            }
        }

        fun run(id: Long) {
            store.bill(id, begin(id))
        }
        fun begin(id: Long): Long {
            return claims.one(id)
        }
    }

    @Service class LocalBuffer : Worker() {
        @Transactional fun run(job: Job) {
            val ids = ArrayList<Long>()
            ids.add(job.id)
            queue.lock(job)
            ids.forEach { id -> jdbc.update(Queue.BILL, 1, id) }
        }
    }

    @Service class CacheAndCounter : Worker() {
        val rates = HashMap<Long, Long>()
        var billed: Long = 0

        @Transactional fun run(job: Job) {
            queue.lock(job)
            jdbc.update(Queue.BILL, rates.computeIfAbsent(job.amount, { amount -> amount * 2 }), job.id)
            billed += job.amount
        }
    }
}
