package shop;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.EmptyResultDataAccessException;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionCallbackWithoutResult;
import org.springframework.util.Assert;

/** No stale write commits. OwnTransactionProperties runs each of these on the databases. */
class Sound {

    static class LockFirst extends Worker {
        @Transactional
        public void run(Job job) {
            queue.lock(job);
            jdbc.update(Queue.BILL, job.amount(), job.id());
        }
    }

    static class FinishLast extends Worker {
        @Transactional
        public void run(Job job) {
            jdbc.update(Queue.BILL, job.amount(), job.id());
            Assert.state(queue.finish(job), "taken over");
        }
    }

    static class NullFromMapper extends Worker {
        @Autowired Statements mapper;

        @Transactional
        public void run(Job job) {
            if (mapper.lock(job.id(), job.epoch()) == null) {
                return;
            }
            mapper.bill(job.id(), job.amount());
        }
    }

    static class CheckedExceptionRollsBack extends Worker {
        @Transactional(rollbackFor = IOException.class)
        public void run(Job job) throws IOException {
            jdbc.update(Queue.BILL, job.amount(), job.id());
            if (!queue.finish(job)) {
                throw new IOException();
            }
        }
    }

    static class OwnExceptionThatCommitsIsNotThrown extends Worker {
        @Transactional(noRollbackFor = Lost.class)
        public void run(Job job) {
            jdbc.update(Queue.BILL, job.amount(), job.id());
            if (!queue.finish(job)) {
                throw new IllegalStateException();
            }
        }
    }

    static class MarkedThroughTheAspect extends Worker {
        @Transactional
        public void run(Job job) {
            jdbc.update(Queue.BILL, job.amount(), job.id());
            boolean held = queue.finish(job);
            if (!held) {
                TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
            }
        }
    }

    static class AnonymousCallback extends Worker {
        public void run(Job job) {
            tx.execute(new TransactionCallbackWithoutResult() {
                @Override
                protected void doInTransactionWithoutResult(TransactionStatus status) {
                    queue.lock(job);
                    jdbc.update(Queue.BILL, job.amount(), job.id());
                }
            });
        }
    }

    static class HelperWithCallback extends Worker {
        public void run(Job job) {
            fenced(job, () -> jdbc.update(Queue.BILL, job.amount(), job.id()));
        }

        private void fenced(Job job, Runnable work) {
            tx.executeWithoutResult(status -> {
                queue.lock(job);
                work.run();
            });
        }
    }

    static class RowOrException extends Worker {
        @Transactional
        public void run(Job job) {
            try {
                jdbc.queryForObject(Queue.LOCK, Long.class, job.id(), job.epoch());
            } catch (EmptyResultDataAccessException lost) {
                return;
            }
            jdbc.update(Queue.BILL, job.amount(), job.id());
        }
    }

    static class ClientWithOptional extends Worker {
        @Transactional
        public void run(Job job) {
            JdbcClient client = JdbcClient.create(pool);
            client.sql(Queue.LOCK).param(job.id()).param(job.epoch()).query(Long.class).optional().orElseThrow(Lost::new);
            client.sql(Queue.BILL).params(job.amount(), job.id()).update();
        }
    }

    static class NamedParameters extends Worker {
        @Transactional
        public void run(Job job) {
            NamedParameterJdbcTemplate named = new NamedParameterJdbcTemplate(jdbc);
            jdbc.update(Queue.BILL, job.amount(), job.id());
            int count = named.update("UPDATE jobs SET status = 'done' WHERE id = :id AND lease_epoch = :epoch AND status = 'claimed'", Map.of("id", job.id(), "epoch", job.epoch()));
            requireOne(count);
        }

        private static void requireOne(int count) {
            if (count < 1) {
                throw new Lost();
            }
        }
    }

    static class ResultAsEnum extends Worker {
        enum Outcome { HELD, LOST }

        @Transactional
        public void run(Job job) {
            switch (check(job)) {
                case HELD -> jdbc.update(Queue.BILL, job.amount(), job.id());
                case LOST -> throw new Lost();
            }
        }

        private Outcome check(Job job) {
            return queue.holds(job) ? Outcome.HELD : Outcome.LOST;
        }
    }

    static class StatementCreator extends Worker {
        @Transactional
        public void run(Job job) {
            queue.lock(job);
            jdbc.update(connection -> {
                PreparedStatement update = connection.prepareStatement(Queue.BILL);
                update.setLong(1, job.amount());
                update.setLong(2, job.id());
                return update;
            });
        }
    }

    static class ParsingFailureIsCaught extends Worker {
        @Transactional
        public void run(Job job) {
            queue.lock(job);
            long amount;
            try {
                amount = Long.parseLong("x" + job.amount());
            } catch (NumberFormatException e) {
                amount = 1;
            }
            jdbc.update(Queue.BILL, amount, job.id());
        }
    }

    static class CheckedAgainAfterFailure extends Worker {
        @Transactional
        public void run(Job job) {
            queue.lock(job);
            try {
                jdbc.update("UPDATE contended SET n = n + 1 WHERE id = 1");
            } catch (DataAccessException e) {
                queue.lock(job);
            }
            jdbc.update(Queue.BILL, job.amount(), job.id());
        }
    }

    static class EachOfBatch extends Worker {
        @Transactional
        public void run(List<Job> batch) {
            batch.forEach(job -> {
                if (queue.holds(job)) {
                    jdbc.update(Queue.BILL, job.amount(), job.id());
                }
            });
        }
    }

    static class EachOfBatchCheckedLast extends Worker {
        @Transactional
        public void run(List<Job> batch) {
            for (int i = 0; i < batch.size(); i++) {
                Job job = batch.get(i);
                jdbc.update(Queue.BILL, job.amount(), job.id());
                queue.lock(job);
            }
        }
    }

    static class ConnectionWithFlag extends Worker {
        public void run(Job job) throws SQLException {
            try (Connection connection = pool.getConnection()) {
                connection.setAutoCommit(false);
                boolean committed = false;
                try {
                    try (PreparedStatement update = connection.prepareStatement(Queue.BILL)) {
                        update.setLong(1, job.amount());
                        update.setLong(2, job.id());
                        update.executeUpdate();
                    }
                    if (Queue.holds(connection, job)) {
                        connection.commit();
                        committed = true;
                    }
                } finally {
                    if (!committed) {
                        connection.rollback();
                    }
                }
            }
        }
    }

    static class ConnectionOfSpring extends Worker {
        @Transactional
        public void run(Job job) throws SQLException {
            queue.lock(job);
            Connection connection = DataSourceUtils.getConnection(pool);
            try (PreparedStatement update = connection.prepareStatement(Queue.BILL)) {
                update.setLong(1, job.amount());
                update.setLong(2, job.id());
                update.executeUpdate();
            }
        }
    }

    static class JooqCheckLast extends Worker {
        public void run(Job job) {
            DSL.using(pool, SQLDialect.DEFAULT).transaction(configuration -> {
                DSLContext dsl = DSL.using(configuration);
                dsl.execute(Queue.BILL, job.amount(), job.id());
                if (dsl.execute(Queue.FINISH, job.id(), job.epoch()) != 1) {
                    throw new Lost();
                }
            });
        }
    }

    static class JdbiCheckFirst extends Worker {
        public void run(Job job) {
            Jdbi jdbi = Jdbi.create(pool);
            jdbi.useTransaction(handle -> {
                if (handle.createQuery(Queue.LOCK).bind(0, job.id()).bind(1, job.epoch()).mapTo(Long.class).findOne().isPresent()) {
                    handle.createUpdate(Queue.BILL).bind(0, job.amount()).bind(1, job.id()).execute();
                }
            });
        }
    }
}
