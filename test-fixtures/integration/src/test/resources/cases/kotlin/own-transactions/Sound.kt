package shop

import java.io.IOException
import java.sql.Connection
import java.sql.PreparedStatement
import java.sql.SQLException
import org.jdbi.v3.core.Jdbi
import org.jooq.DSLContext
import org.jooq.SQLDialect
import org.jooq.impl.DSL
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.dao.DataAccessException
import org.springframework.dao.EmptyResultDataAccessException
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate
import org.springframework.jdbc.core.simple.JdbcClient
import org.springframework.jdbc.datasource.DataSourceUtils
import org.springframework.stereotype.Service
import org.springframework.transaction.TransactionStatus
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.interceptor.TransactionAspectSupport
import org.springframework.transaction.support.TransactionCallbackWithoutResult
import org.springframework.util.Assert

/** No stale write commits. */
class Sound {

    @Service class LockFirst : Worker() {
        @Transactional
        fun run(job: Job) {
            queue.lock(job)
            jdbc.update(Queue.BILL, job.amount, job.id)
        }
    }

    @Service class FinishLast : Worker() {
        @Transactional
        fun run(job: Job) {
            jdbc.update(Queue.BILL, job.amount, job.id)
            Assert.state(queue.finish(job), "taken over")
        }
    }

    @Service class NullFromMapper : Worker() {
        @Autowired lateinit var mapper: Statements

        @Transactional
        fun run(job: Job) {
            if (mapper.lock(job.id, job.epoch) == null) {
                return
            }
            mapper.bill(job.id, job.amount)
        }
    }

    @Service class CheckedExceptionRollsBack : Worker() {
        @Transactional(rollbackFor = [IOException::class])
        fun run(job: Job) {
            jdbc.update(Queue.BILL, job.amount, job.id)
            if (!queue.finish(job)) {
                throw IOException()
            }
        }
    }

    @Service class OwnExceptionThatCommitsIsNotThrown : Worker() {
        @Transactional(noRollbackFor = [Lost::class])
        fun run(job: Job) {
            jdbc.update(Queue.BILL, job.amount, job.id)
            if (!queue.finish(job)) {
                throw IllegalStateException()
            }
        }
    }

    @Service class MarkedThroughTheAspect : Worker() {
        @Transactional
        fun run(job: Job) {
            jdbc.update(Queue.BILL, job.amount, job.id)
            val held = queue.finish(job)
            if (!held) {
                TransactionAspectSupport.currentTransactionStatus().setRollbackOnly()
            }
        }
    }

    @Service class AnonymousCallback : Worker() {
        fun run(job: Job) {
            tx.execute(object : TransactionCallbackWithoutResult() {
                override fun doInTransactionWithoutResult(status: TransactionStatus) {
                    queue.lock(job)
                    jdbc.update(Queue.BILL, job.amount, job.id)
                }
            })
        }
    }

    @Service class HelperWithCallback : Worker() {
        fun run(job: Job) {
            fenced(job, { jdbc.update(Queue.BILL, job.amount, job.id) })
        }

        private fun fenced(job: Job, work: Runnable) {
            tx.executeWithoutResult { status ->
                queue.lock(job)
                work.run()
            }
        }
    }

    @Service class RowOrException : Worker() {
        @Transactional
        fun run(job: Job) {
            try {
                jdbc.queryForObject(Queue.LOCK, Long::class.java, job.id, job.epoch)
            } catch (lost: EmptyResultDataAccessException) {
                return
            }
            jdbc.update(Queue.BILL, job.amount, job.id)
        }
    }

    @Service class ClientWithOptional : Worker() {
        @Transactional
        fun run(job: Job) {
            val client = JdbcClient.create(pool)
            client.sql(Queue.LOCK).param(job.id).param(job.epoch).query(Long::class.java).optional().orElseThrow { Lost() }
            client.sql(Queue.BILL).params(job.amount, job.id).update()
        }
    }

    @Service class NamedParameters : Worker() {
        @Transactional
        fun run(job: Job) {
            val named = NamedParameterJdbcTemplate(jdbc)
            jdbc.update(Queue.BILL, job.amount, job.id)
            val count = named.update("UPDATE jobs SET status = 'done' WHERE id = :id AND lease_epoch = :epoch AND status = 'claimed'", mapOf("id" to job.id, "epoch" to job.epoch))
            requireOne(count)
        }

        private fun requireOne(count: Int) {
            if (count < 1) {
                throw Lost()
            }
        }
    }

    @Service class ResultAsEnum : Worker() {
        enum class Outcome { HELD, LOST }

        @Transactional
        fun run(job: Job) {
            when (check(job)) {
                Outcome.HELD -> jdbc.update(Queue.BILL, job.amount, job.id)
                Outcome.LOST -> throw Lost()
            }
        }

        private fun check(job: Job): Outcome {
            return if (queue.holds(job)) Outcome.HELD else Outcome.LOST
        }
    }

    @Service class StatementCreator : Worker() {
        @Transactional
        fun run(job: Job) {
            queue.lock(job)
            jdbc.update { connection ->
                val update = connection.prepareStatement(Queue.BILL)
                update.setLong(1, job.amount)
                update.setLong(2, job.id)
                update
            }
        }
    }

    @Service class ParsingFailureIsCaught : Worker() {
        @Transactional
        fun run(job: Job) {
            queue.lock(job)
            var amount: Long = 0
            try {
                amount = ("x" + job.amount).toLong()
            } catch (e: NumberFormatException) {
                amount = 1
            }
            jdbc.update(Queue.BILL, amount, job.id)
        }
    }

    @Service class CheckedAgainAfterFailure : Worker() {
        @Transactional
        fun run(job: Job) {
            queue.lock(job)
            try {
                jdbc.update("UPDATE contended SET n = n + 1 WHERE id = 1")
            } catch (e: DataAccessException) {
                queue.lock(job)
            }
            jdbc.update(Queue.BILL, job.amount, job.id)
        }
    }

    @Service class EachOfBatch : Worker() {
        @Transactional
        fun run(batch: List<Job>) {
            batch.forEach { job ->
                if (queue.holds(job)) {
                    jdbc.update(Queue.BILL, job.amount, job.id)
                }
            }
        }
    }

    @Service class EachOfBatchCheckedLast : Worker() {
        @Transactional
        fun run(batch: List<Job>) {
            for (i in batch.indices) {
                val job = batch[i]
                jdbc.update(Queue.BILL, job.amount, job.id)
                queue.lock(job)
            }
        }
    }

    @Service class ConnectionWithFlag : Worker() {
        fun run(job: Job) {
            pool.getConnection().use { connection ->
                connection.setAutoCommit(false)
                var committed = false
                try {
                    connection.prepareStatement(Queue.BILL).use { update ->
                        update.setLong(1, job.amount)
                        update.setLong(2, job.id)
                        update.executeUpdate()
                    }
                    if (Queue.holds(connection, job)) {
                        connection.commit()
                        committed = true
                    }
                } finally {
                    if (!committed) {
                        connection.rollback()
                    }
                }
            }
        }
    }

    @Service class ConnectionOfSpring : Worker() {
        @Transactional
        fun run(job: Job) {
            queue.lock(job)
            val connection = DataSourceUtils.getConnection(pool)
            connection.prepareStatement(Queue.BILL).use { update ->
                update.setLong(1, job.amount)
                update.setLong(2, job.id)
                update.executeUpdate()
            }
        }
    }

    @Service class JooqCheckLast : Worker() {
        fun run(job: Job) {
            DSL.using(pool, SQLDialect.DEFAULT).transaction { configuration ->
                val dsl = DSL.using(configuration)
                dsl.execute(Queue.BILL, job.amount, job.id)
                if (dsl.execute(Queue.FINISH, job.id, job.epoch) != 1) {
                    throw Lost()
                }
            }
        }
    }

    @Service class JdbiCheckFirst : Worker() {
        fun run(job: Job) {
            val jdbi = Jdbi.create(pool)
            jdbi.useTransaction<RuntimeException> { handle ->
                if (handle.createQuery(Queue.LOCK).bind(0, job.id).bind(1, job.epoch).mapTo(Long::class.java).findOne().isPresent()) {
                    handle.createUpdate(Queue.BILL).bind(0, job.amount).bind(1, job.id).execute()
                }
            }
        }
    }
}
