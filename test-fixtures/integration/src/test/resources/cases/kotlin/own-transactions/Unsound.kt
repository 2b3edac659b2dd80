package shop

import dev.fencing.annotations.FencedWrite
import java.io.IOException
import java.sql.Connection
import java.sql.PreparedStatement
import java.sql.SQLException
import org.jdbi.v3.core.Jdbi
import org.jooq.SQLDialect
import org.jooq.impl.DSL
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

/** Each of these commits a stale write on both databases. */
class Unsound {

    @Service class ListIsNeverNull : Worker() {
        @Transactional
        fun run(job: Job) {
            if (jdbc.queryForList(Queue.LOCK, job.id, job.epoch) != null) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)

            }
        }
    }

    @Service class ExtractorAlwaysAnswers : Worker() {
        @Transactional
        fun run(job: Job) {
            val found = jdbc.query(Queue.LOCK, org.springframework.jdbc.core.ResultSetExtractor { listOf("found") }, job.id, job.epoch)!!
            if (!found.isEmpty()) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)

            }
        }
    }

    @Service class CheckInAssertion : Worker() {
        @Transactional
        fun run(job: Job) {
            if (javaClass.desiredAssertionStatus()) assert(isHeld(job))
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)

        }

        private fun isHeld(job: Job): Boolean {
            queue.lock(job)
            return true
        }
    }

    @Service class ExceptionIsConfiguredToCommit : Worker() {
        @Transactional(noRollbackFor = [Lost::class])
        fun run(job: Job) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)

            queue.lock(job)
        }
    }

    class MethodReplacesRulesOfClass {
        @Transactional(rollbackFor = [Exception::class])
        @Service class Store : Worker() {
            @Transactional(timeout = 60)
            fun run(job: Job) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)

                if (!queue.holds(job)) {
                    throw IOException()
                }
            }
        }
    }

    @Service class CheckedExceptionFromSupplier : Worker() {
        @Transactional
        fun run(job: Job) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)

            jdbc.queryForList(Queue.LOCK, job.id, job.epoch).stream().findFirst().orElseThrow { IOException() }
        }
    }

    @Service class ReturnInFinally : Worker() {
        @Transactional
        fun run(job: Job) {
            try {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)

                queue.lock(job)
            } finally {
                return
            }
        }
    }

    @Service class WriteInFinally : Worker() {
        @Transactional
        fun run(job: Job) {
            try {
                if (!queue.holds(job)) {
                    return
                }
            } finally {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)

            }
        }
    }

    @Service class WriteInHandler : Worker() {
        @Transactional
        fun run(job: Job) {
            try {
                queue.lock(job)
                throw IllegalStateException()
            } catch (e: RuntimeException) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)

            }
        }
    }

    @Service class FlagIsOverwritten : Worker() {
        @Transactional
        fun run(job: Job) {
            var held = queue.holds(job)
            held = held || job.amount > 100
            if (held) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)

            }
        }
    }

    @Service class BreakSkipsTheCheck : Worker() {
        @Transactional
        fun run(job: Job) {
            run {
                if (job.amount > 100) {
                    return@run
                }
                queue.lock(job)
            }
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)

        }
    }

    @Service class CallbackRunsAfterTheCommit : Worker() {
        fun run(job: Job) {
            // expect: UnfencedWrite
            val work = Runnable { jdbc.update(Queue.BILL, job.amount, job.id) }

            tx.executeWithoutResult { status ->
                queue.lock(job)
                work.run()
            }
            work.run()
        }
    }

    @Service class CommitAsSql : Worker() {
        @Transactional
        fun run(job: Job) {
            queue.lock(job)
            jdbc.execute("COMMIT")
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)

        }
    }

    @Service class OwnConnectionInsideSpring : Worker() {
        @Transactional
        fun run(job: Job) {
            pool.getConnection().use { connection ->
                // expect: UnfencedWrite
                connection.prepareStatement(Queue.BILL).use { update ->

                    update.setLong(1, job.amount)
                    update.setLong(2, job.id)
                    update.executeUpdate()
                }
            }
            queue.lock(job)
        }
    }

    @Service class PreparedBeforeTheCommit : Worker() {
        fun run(job: Job) {
            pool.getConnection().use { connection ->
                connection.setAutoCommit(false)
                if (Queue.holds(connection, job)) {
                    // expect: UnfencedWrite
                    val update = connection.prepareStatement(Queue.BILL)

                    update.setLong(1, job.amount)
                    update.setLong(2, job.id)
                    connection.commit()
                    update.executeUpdate()
                    connection.commit()
                }
            }
        }
    }

    @Service class TemplateOnWrapper : Worker() {
        @Transactional
        fun run(job: Job) {
            // expect: UnfencedWrite
            JdbcTemplate(LazyConnectionDataSourceProxy(pool)).update(Queue.BILL, job.amount, job.id)

            queue.lock(job)
        }
    }

    @Service class JooqOnPlainPool : Worker() {
        @Transactional
        fun run(job: Job) {
            // expect: UnfencedWrite
            DSL.using(pool, SQLDialect.DEFAULT).execute(Queue.BILL, job.amount, job.id)

            queue.lock(job)
        }
    }

    @Service class JdbiInsideJdbi : Worker() {
        private lateinit var jdbi: Jdbi

        fun run(job: Job) {
            jdbi = Jdbi.create(pool)
            jdbi.useTransaction<RuntimeException> { outer ->
                try {
                    bill(job)
                } catch (e: Lost) {
                    return@useTransaction
                }
            }
        }

        private fun bill(job: Job) {
            jdbi.useTransaction<RuntimeException> { handle ->
                // expect: UnfencedWrite
                handle.execute(Queue.BILL, job.amount, job.id)

                if (handle.execute(Queue.FINISH, job.id, job.epoch) == 0) {
                    throw Lost()
                }
            }
        }
    }

    @Service class KeyOfAnotherJob : Worker() {
        @Transactional
        fun run(batch: List<Job>) {
            val first = batch[0]
            for (job in batch) {
                if (jdbc.queryForList(Queue.LOCK, first.id, job.epoch).isNotEmpty()) {
                    // expect: UnfencedWrite
                    jdbc.update(Queue.BILL, job.amount, job.id)

                }
            }
        }
    }

    @Service class CheckOfThePreviousIteration : Worker() {
        @Transactional
        fun run(batch: List<Job>) {
            var held = false
            for (job in batch) {
                if (held) {
                    // expect: UnfencedWrite
                    jdbc.update(Queue.BILL, job.amount, job.id)

                }
                held = queue.holds(job)
            }
        }
    }

    @Service class WritesAreCollected : Worker() {
        @Transactional
        fun run(batch: List<Job>) {
            val rows = ArrayList<Array<Any>>()
            for (job in batch) {
                rows.add(arrayOf(job.amount, job.id))
            }
            val first = batch[0]
            queue.lock(first)
            // expect: UnfencedWrite
            jdbc.batchUpdate(Queue.BILL, rows)

        }
    }

    @Service class CallerMixesJobs : Worker() {
        fun run(batch: List<Job>) {
            for (job in batch) {
                // expect: UnfencedWrite
                bill(batch[0], job.id, job.amount)

            }
        }

        private fun bill(job: Job, invoice: Long, amount: Long) {
            tx.executeWithoutResult { status ->
                queue.lock(job)
                jdbc.update(Queue.BILL, amount, invoice)
            }
        }
    }

    @Service class StatementChecksAnotherJob : Worker() {
        fun run(batch: List<Job>) {
            for (job in batch) {
                // expect: UnfencedWrite
                bill(batch[0], job.id)

            }
        }

        @FencedWrite("invoice")
        private fun bill(job: Job, invoice: Long) {
            val sql = "UPDATE invoice SET total = total + 1 WHERE id = ? AND EXISTS (SELECT 1 FROM jobs WHERE id = ? AND lease_epoch = ? FOR SHARE)"
            if (jdbc.update(sql, invoice, job.id, job.epoch) == 0) {
                throw Lost()
            }
        }
    }

    @Service class JobIsLoadedAgain : Worker() {
        @Transactional
        fun run(job: Job) {
            val epoch: Long = jdbc.queryForObject("SELECT lease_epoch FROM jobs WHERE id = ?", Long::class.java, job.id)!!
            if (holds(job.id, epoch)) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)

            }
        }

        private fun holds(id: Long, epoch: Long): Boolean {
            return jdbc.queryForList(Queue.LOCK, id, epoch).isNotEmpty()
        }
    }
}
