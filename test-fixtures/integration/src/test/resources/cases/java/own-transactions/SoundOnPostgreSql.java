package shop;

import org.springframework.transaction.annotation.Transactional;

/** These statements are not valid on MySQL. */
class SoundOnPostgreSql {

    static class PresentsToGuards extends Worker {
        @Transactional
        public void run(Job job) {
            queue.lock(job);
            jdbc.queryForObject("SELECT set_config('fencing.epoch', CAST(? AS text), true)", String.class, job.epoch());
            jdbc.update(Queue.BILL, job.amount(), job.id());
        }
    }
}
