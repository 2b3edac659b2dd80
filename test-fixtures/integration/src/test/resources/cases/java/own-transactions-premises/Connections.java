package shop;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ConcurrentHashMap;
import org.jooq.DSLContext;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/** The check and the write must run on one connection, and in one transaction. */
class Connections {
    static class WrongBorrowedConnection extends Worker {
        public void run(Job job) throws SQLException {
            Connection own = DataSourceUtils.getConnection(pool);
            own.setAutoCommit(false);
            if (Queue.holds(own, job)) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());
            }
            own.commit();
        }
    }

    static class WrongConnectionOfCallback extends Worker {
        public void run(Job job) {
            jdbc.execute((Connection own) -> {
                own.setAutoCommit(false);
                queue.lock(job);
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());
                own.commit();
                return null;
            });
        }
    }

    static class ConnectionOfCallbackInTransaction extends Worker {
        @Transactional public void run(Job job) {
            jdbc.execute((Connection own) -> {
                if (Queue.holds(own, job)) {
                    jdbc.update(Queue.BILL, job.amount(), job.id());
                }
                return null;
            });
        }
    }

    static class WrongManagerSuspends extends Worker {
        @Autowired PlatformTransactionManager manager;

        @Transactional public void run(Job job) {
            queue.lock(job);
            var inner = manager.getTransaction(new DefaultTransactionDefinition(3));
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());
            manager.commit(inner);
        }
    }

    static class WrongAsynchronousStatement extends Worker {
        @Autowired DSLContext sql;

        @Transactional public void run(Job job) {
            queue.lock(job);
            // expect: UnfencedWrite
            sql.query(Queue.BILL, job.amount(), job.id()).executeAsync();
        }
    }

    static class WrongParallelMap extends Worker {
        @Transactional public void run(Job job, ConcurrentHashMap<Long, Long> lines) {
            queue.lock(job);
            lines.forEach(1, (line, amount) -> {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());
            });
        }
    }
}
