package shop

import java.sql.Connection
import java.sql.SQLException
import java.util.concurrent.ConcurrentHashMap
import org.jooq.DSLContext
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.jdbc.datasource.DataSourceUtils
import org.springframework.stereotype.Service
import org.springframework.transaction.PlatformTransactionManager
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.support.DefaultTransactionDefinition

/** The check and the write must run on one connection, and in one transaction. */
class Connections {
    @Service class WrongBorrowedConnection : Worker() {
        fun run(job: Job) {
            val own = DataSourceUtils.getConnection(pool)
            own.setAutoCommit(false)
            if (Queue.holds(own, job)) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
            own.commit()
        }
    }

    @Service class WrongConnectionOfCallback : Worker() {
        fun run(job: Job) {
            jdbc.execute { own: Connection ->
                own.setAutoCommit(false)
                queue.lock(job)
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)
                own.commit()
                null
            }
        }
    }

    @Service class ConnectionOfCallbackInTransaction : Worker() {
        @Transactional fun run(job: Job) {
            jdbc.execute { own: Connection ->
                if (Queue.holds(own, job)) {
                    jdbc.update(Queue.BILL, job.amount, job.id)
                }
                null
            }
        }
    }

    @Service class WrongManagerSuspends : Worker() {
        @Autowired lateinit var manager: PlatformTransactionManager

        @Transactional fun run(job: Job) {
            queue.lock(job)
            val inner = manager.getTransaction(DefaultTransactionDefinition(3))
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)
            manager.commit(inner)
        }
    }

    @Service class WrongAsynchronousStatement : Worker() {
        @Autowired lateinit var sql: DSLContext

        @Transactional fun run(job: Job) {
            queue.lock(job)
            // expect: UnfencedWrite
            sql.query(Queue.BILL, job.amount, job.id).executeAsync()
        }
    }

    @Service class WrongParallelMap : Worker() {
        @Transactional fun run(job: Job, lines: ConcurrentHashMap<Long, Long>) {
            queue.lock(job)
            lines.forEach(1, { line, amount ->
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)
            })
        }
    }
}
