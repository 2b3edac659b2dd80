package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.annotation.Transactional;

/** These statements are not valid on PostgreSQL. */
class SoundOnMySql {

    static class PresentsToGuards extends Worker {
        @Transactional
        public void run(Job job) {
            queue.lock(job);
            jdbc.update("SET @fencing_epoch = ?", job.epoch());
            try {
                jdbc.update(Queue.BILL, job.amount(), job.id());
            } finally {
                jdbc.update("SET @fencing_epoch = NULL");
            }
        }
    }

    static class CountUnderLock extends Worker {
        @Autowired Statements mapper;

        @Transactional
        public void run(Job job) {
            if (mapper.count(job) == 1) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
            }
        }
    }
}
