package shop;

import dev.fencing.annotations.FencedWrite;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jdbi.v3.core.Jdbi;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.annotation.Transactional;

/** Each of these commits a stale write on both databases. */
class Unsound {

    static class ListIsNeverNull extends Worker {
        @Transactional
        public void run(Job job) {
            if (jdbc.queryForList(Queue.LOCK, job.id(), job.epoch()) != null) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());

            }
        }
    }

    static class ExtractorAlwaysAnswers extends Worker {
        @Transactional
        public void run(Job job) {
            List<String> found = jdbc.query(Queue.LOCK, rows -> { return List.of("found"); }, job.id(), job.epoch());
            if (!found.isEmpty()) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());

            }
        }
    }

    static class CheckInAssertion extends Worker {
        @Transactional
        public void run(Job job) {
            assert isHeld(job);
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

        }

        private boolean isHeld(Job job) {
            queue.lock(job);
            return true;
        }
    }

    static class ExceptionIsConfiguredToCommit extends Worker {
        @Transactional(noRollbackFor = Lost.class)
        public void run(Job job) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

            queue.lock(job);
        }
    }

    static class MethodReplacesRulesOfClass {
        @Transactional(rollbackFor = Exception.class)
        static class Store extends Worker {
            @Transactional(timeout = 60)
            public void run(Job job) throws IOException {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());

                if (!queue.holds(job)) {
                    throw new IOException();
                }
            }
        }
    }

    static class CheckedExceptionFromSupplier extends Worker {
        @Transactional
        public void run(Job job) throws IOException {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

            jdbc.queryForList(Queue.LOCK, job.id(), job.epoch()).stream().findFirst().orElseThrow(IOException::new);
        }
    }

    static class ReturnInFinally extends Worker {
        @Transactional
        @SuppressWarnings("finally")
        public void run(Job job) {
            try {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());

                queue.lock(job);
            } finally {
                return;
            }
        }
    }

    static class WriteInFinally extends Worker {
        @Transactional
        public void run(Job job) {
            try {
                if (!queue.holds(job)) {
                    return;
                }
            } finally {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());

            }
        }
    }

    static class WriteInHandler extends Worker {
        @Transactional
        public void run(Job job) {
            try {
                queue.lock(job);
                throw new IllegalStateException();
            } catch (RuntimeException e) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());

            }
        }
    }

    static class FlagIsOverwritten extends Worker {
        @Transactional
        public void run(Job job) {
            boolean held = queue.holds(job);
            held = held || job.amount() > 100;
            if (held) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());

            }
        }
    }

    static class BreakSkipsTheCheck extends Worker {
        @Transactional
        public void run(Job job) {
            check: {
                if (job.amount() > 100) {
                    break check;
                }
                queue.lock(job);
            }
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

        }
    }

    static class CallbackRunsAfterTheCommit extends Worker {
        public void run(Job job) {
            // expect: UnfencedWrite
            Runnable work = () -> jdbc.update(Queue.BILL, job.amount(), job.id());

            tx.executeWithoutResult(status -> {
                queue.lock(job);
                work.run();
            });
            work.run();
        }
    }

    static class CommitAsSql extends Worker {
        @Transactional
        public void run(Job job) {
            queue.lock(job);
            jdbc.execute("COMMIT");
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

        }
    }

    static class OwnConnectionInsideSpring extends Worker {
        @Transactional
        public void run(Job job) throws SQLException {
            try (Connection connection = pool.getConnection()) {
                // expect: UnfencedWrite
                try (PreparedStatement update = connection.prepareStatement(Queue.BILL)) {

                    update.setLong(1, job.amount());
                    update.setLong(2, job.id());
                    update.executeUpdate();
                }
            }
            queue.lock(job);
        }
    }

    static class PreparedBeforeTheCommit extends Worker {
        public void run(Job job) throws SQLException {
            try (Connection connection = pool.getConnection()) {
                connection.setAutoCommit(false);
                if (Queue.holds(connection, job)) {
                    // expect: UnfencedWrite
                    PreparedStatement update = connection.prepareStatement(Queue.BILL);

                    update.setLong(1, job.amount());
                    update.setLong(2, job.id());
                    connection.commit();
                    update.executeUpdate();
                    connection.commit();
                }
            }
        }
    }

    static class TemplateOnWrapper extends Worker {
        @Transactional
        public void run(Job job) {
            // expect: UnfencedWrite
            new JdbcTemplate(new LazyConnectionDataSourceProxy(pool)).update(Queue.BILL, job.amount(), job.id());

            queue.lock(job);
        }
    }

    static class JooqOnPlainPool extends Worker {
        @Transactional
        public void run(Job job) {
            // expect: UnfencedWrite
            DSL.using(pool, SQLDialect.DEFAULT).execute(Queue.BILL, job.amount(), job.id());

            queue.lock(job);
        }
    }

    static class JdbiInsideJdbi extends Worker {
        private Jdbi jdbi;

        public void run(Job job) {
            jdbi = Jdbi.create(pool);
            jdbi.useTransaction(outer -> {
                try {
                    bill(job);
                } catch (Lost e) {
                    return;
                }
            });
        }

        private void bill(Job job) {
            jdbi.useTransaction(handle -> {
                // expect: UnfencedWrite
                handle.execute(Queue.BILL, job.amount(), job.id());

                if (handle.execute(Queue.FINISH, job.id(), job.epoch()) == 0) {
                    throw new Lost();
                }
            });
        }
    }

    static class KeyOfAnotherJob extends Worker {
        @Transactional
        public void run(List<Job> batch) {
            Job first = batch.get(0);
            for (Job job : batch) {
                if (!jdbc.queryForList(Queue.LOCK, first.id(), job.epoch()).isEmpty()) {
                    // expect: UnfencedWrite
                    jdbc.update(Queue.BILL, job.amount(), job.id());

                }
            }
        }
    }

    static class CheckOfThePreviousIteration extends Worker {
        @Transactional
        public void run(List<Job> batch) {
            boolean held = false;
            for (Job job : batch) {
                if (held) {
                    // expect: UnfencedWrite
                    jdbc.update(Queue.BILL, job.amount(), job.id());

                }
                held = queue.holds(job);
            }
        }
    }

    static class WritesAreCollected extends Worker {
        @Transactional
        public void run(List<Job> batch) {
            List<Object[]> rows = new ArrayList<>();
            for (Job job : batch) {
                rows.add(new Object[] {job.amount(), job.id()});
            }
            Job first = batch.get(0);
            queue.lock(first);
            // expect: UnfencedWrite
            jdbc.batchUpdate(Queue.BILL, rows);

        }
    }

    static class CallerMixesJobs extends Worker {
        public void run(List<Job> batch) {
            for (Job job : batch) {
                // expect: UnfencedWrite
                bill(batch.get(0), job.id(), job.amount());

            }
        }

        private void bill(Job job, long invoice, long amount) {
            tx.executeWithoutResult(status -> {
                queue.lock(job);
                jdbc.update(Queue.BILL, amount, invoice);
            });
        }
    }

    static class StatementChecksAnotherJob extends Worker {
        public void run(List<Job> batch) {
            for (Job job : batch) {
                // expect: UnfencedWrite
                bill(batch.get(0), job.id());

            }
        }

        @FencedWrite("invoice")
        private void bill(Job job, long invoice) {
            String sql = "UPDATE invoice SET total = total + 1 WHERE id = ? AND EXISTS (SELECT 1 FROM jobs WHERE id = ? AND lease_epoch = ? FOR SHARE)";
            if (jdbc.update(sql, invoice, job.id(), job.epoch()) == 0) {
                throw new Lost();
            }
        }
    }

    static class JobIsLoadedAgain extends Worker {
        @Transactional
        public void run(Job job) {
            long epoch = jdbc.queryForObject("SELECT lease_epoch FROM jobs WHERE id = ?", Long.class, job.id());
            if (holds(job.id(), epoch)) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());

            }
        }

        private boolean holds(long id, long epoch) {
            return !jdbc.queryForList(Queue.LOCK, id, epoch).isEmpty();
        }
    }
}
