package shop;

import dev.fencing.annotations.FencedWrite;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.annotation.Transactional;

/** After its check, a transaction may change the job's row by the same key. */
class ByKey {
    static class AfterCheck extends Worker {
        @Transactional public void run(Job job) {
            queue.lock(job);
            jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id());
        }
    }

    static class InHelper extends Worker {
        @Transactional public void run(Job job) {
            if (queue.finish(job)) {
                step(job);
            }
        }

        void step(Job job) {
            jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id());
        }
    }

    static class InRepository extends Worker {
        @Autowired Steps steps;

        @Transactional public void run(Job job) {
            queue.lock(job);
            steps.finish(job.id());
        }

        interface Steps extends JpaRepository<Entities.Row, Long> {
            @Modifying @Query("UPDATE Row r SET r.status = 'done' WHERE r.id = :id") void finish(long id);
        }
    }

    static class OnPreparedStatement extends Worker {
        @Transactional public void run(Job job) throws SQLException {
            queue.lock(job);
            try (PreparedStatement update = DataSourceUtils.getConnection(pool).prepareStatement("UPDATE jobs SET steps = 1 WHERE id = ?")) {
                update.setLong(1, job.id());
                update.executeUpdate();
            }
        }
    }

    static class EachOfBatch extends Worker {
        @Transactional public void run(List<Job> all) {
            for (Job job : all) {
                if (queue.holds(job)) {
                    jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id());
                }
            }
        }
    }

    static class WrongWithoutTransaction extends Worker {
        public void run(Job job) {
            queue.lock(job);
            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id());
        }
    }

    static class WrongUntestedCheck extends Worker {
        @Transactional public void run(Job job) {
            // expect: FencedResultIgnored
            queue.holds(job);

            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id());
        }
    }

    static class WrongAfterCommit extends Worker {
        public void run(Job job) {
            tx.executeWithoutResult(status -> queue.lock(job));
            tx.executeWithoutResult(status -> {
                // expect: UnfencedAcknowledgement
                jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id());
            });
        }
    }

    static class WrongOtherJob extends Worker {
        @Transactional public void run(Job own, Job job) {
            queue.lock(own);
            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id());
        }
    }

    static class WrongOtherField extends Worker {
        @Transactional public void run(Job job) {
            queue.lock(job);
            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE jobs SET steps = 1 WHERE id = ?", job.amount());
        }
    }

    static class WrongFurtherRows extends Worker {
        @Transactional public void run(Job job) {
            queue.lock(job);
            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE jobs SET steps = 1 WHERE id = ? OR parent = ?", job.id(), job.id());
        }
    }

    static class WrongOtherTable extends Worker {
        @Transactional public void run(Job job) {
            queue.lock(job);
            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE tasks SET steps = 1 WHERE id = ?", job.id());
        }
    }

    static class WrongOnlyFirstOfBatch extends Worker {
        @Transactional public void run(List<Job> all) {
            boolean isFirst = true;
            for (Job job : all) {
                if (isFirst) {
                    queue.lock(job);
                }
                isFirst = false;
                // expect: UnfencedAcknowledgement
                jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id());
            }
        }
    }

    static class WrongSecondCaller extends Worker {
        @Transactional public void run(Job job) {
            queue.lock(job);
            step(job);
        }

        public void report(Job job) {
            step(job);
        }

        void step(Job job) {
            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id());
        }
    }

    static class WrongCalledByLibrary extends Worker implements Consumer<Job> {
        @Transactional public void run(Job job) {
            queue.lock(job);
            accept(job);
        }

        public void accept(Job job) {
            // expect: UnfencedAcknowledgement
            jdbc.update("UPDATE jobs SET steps = steps + 1 WHERE id = ?", job.id());
        }
    }

    static class WrongAcknowledgesWhenClosed extends Worker implements AutoCloseable {
        final Job job;
        WrongAcknowledgesWhenClosed(Job job) {
            this.job = job;
        }

        public void close() {
            // expect: FencedResultIgnored
            queue.finish(job);
        }
    }

    static class WrongLoweredEpoch extends Worker {
        @Transactional public void run(Job job) {
            queue.lock(job);
            // expect: UnfencedClaim
            jdbc.update("UPDATE jobs SET lease_epoch = 0 WHERE id = ?", job.id());
        }
    }

    static class WrongNewHolder extends Worker {
        @Transactional public void run(Job job, String next) {
            queue.lock(job);
            // expect: UnfencedClaim
            jdbc.update("UPDATE jobs SET status = 'claimed', worker = ? WHERE id = ?", next, job.id());
        }
    }

    static class CheckedInsert extends Worker {
        @FencedWrite("stock") @Transactional public boolean run(Job job) {
            if (jdbc.update("INSERT INTO stock AS s (id, writer_epoch) VALUES (1, ?) ON CONFLICT (id) DO UPDATE SET writer_epoch = ? WHERE s.writer_epoch < ?", job.epoch(), job.epoch(), job.epoch()) == 0) {
                throw new Lost();
            }
            queue.lock(job);
            return true;
        }
    }

    static class WrongInsertCommitsAnyway extends Worker {
        @FencedWrite("stock") @Transactional public boolean run(Job job) {
            // expect: UnfencedInsert
            if (jdbc.update("INSERT INTO stock AS s (id, writer_epoch) VALUES (1, ?) ON CONFLICT (id) DO UPDATE SET writer_epoch = ? WHERE s.writer_epoch < ?", job.epoch(), job.epoch(), job.epoch()) == 0) {
                throw new Lost();
            }
            return queue.holds(job);
        }
    }
}
