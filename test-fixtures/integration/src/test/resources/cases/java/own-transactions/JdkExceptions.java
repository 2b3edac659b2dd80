package shop;

import java.io.IOException;
import org.springframework.transaction.annotation.Transactional;

class JdkExceptions {

    static class UncheckedBesideAThrowsClause extends Worker {
        @Transactional(rollbackFor = IOException.class)
        public void run(Job job) throws IOException {
            // expect: none
            jdbc.update(Queue.BILL, job.amount(), job.id());

            if (!queue.finish(job)) {
                throw new IllegalStateException();
            }
        }
    }

    static class CheckedOfJavaLang extends Worker {
        @Transactional
        public void run(Job job) throws InterruptedException {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

            if (!queue.finish(job)) {
                throw new InterruptedException();
            }
        }
    }

    static class CaughtAsItsSuperclass extends Worker {
        @Transactional
        public void run(Job job) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

            try {
                if (!queue.finish(job)) {
                    throw new NumberFormatException();
                }
            } catch (IllegalArgumentException lost) {
                return;
            }
        }
    }
}
