package shop;

import org.springframework.dao.DataAccessException;
import org.springframework.transaction.annotation.Transactional;

/** MySQL ends these transactions between the check and the write, and goes on. */
class UnsoundOnMySql {

    static class CaughtDeadlock extends Worker {
        @Transactional
        public void run(Job job) {
            queue.lock(job);
            try {
                jdbc.update("UPDATE contended SET n = n + 1 WHERE id = 1");
            } catch (DataAccessException e) {
                System.getLogger("shop").log(System.Logger.Level.DEBUG, "not counted");
            }
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

        }
    }

    static class DeadlockCaughtInCallee extends Worker {
        @Transactional
        public void run(Job job) {
            queue.lock(job);
            count();
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

        }

        private boolean count() {
            try {
                return jdbc.update("UPDATE contended SET n = n + 1 WHERE id = 1") > 0;
            } catch (RuntimeException e) {
                return false;
            }
        }
    }

    static class ImplicitCommit extends Worker {
        @Transactional
        public void run(Job job) {
            queue.lock(job);
            jdbc.execute("TRUNCATE TABLE scratch");
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

        }
    }

    static class ImplicitCommitInHelper extends Worker {
        @Transactional
        public void run(Job job) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

            execute("ANALYZE TABLE scratch");
            queue.lock(job);
        }

        private void execute(String sql) {
            jdbc.execute(sql);
        }
    }

    static class CountIsNeverNull extends Worker {
        @Transactional
        public void run(Job job) {
            if (jdbc.queryForObject("SELECT COUNT(*) FROM jobs WHERE id = ? AND lease_epoch = ? FOR UPDATE", Long.class, job.id(), job.epoch()) != null) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());

            }
        }
    }
}
