package shop;

import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** What stands between a check and its write, other than their own code. */
class Wiring {

    static class Guards extends Worker {
        @Cacheable("held")
        public boolean cached(Job job) {
            return queue.holds(job);
        }

        @Async
        public void elsewhere(Job job) {
            queue.lock(job);
        }

        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void suspended(Job job) {
            queue.lock(job);
        }

        @Transactional(propagation = Propagation.MANDATORY)
        public void joined(Job job) {
            queue.lock(job);
        }
    }

    static class Advice extends Worker {
        @Autowired Guards guards;

        @Transactional
        public void cached(Job job) {
            if (guards.cached(job)) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());

            }
        }

        @Transactional
        public void elsewhere(Job job) {
            guards.elsewhere(job);
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

        }

        @Transactional
        public void suspended(Job job) {
            guards.suspended(job);
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

        }

        @Transactional
        public void joined(Job job) {
            guards.joined(job);
            jdbc.update(Queue.BILL, job.amount(), job.id());
        }

        @Transactional
        public final void withoutProxy(Job job) {
            queue.lock(job);
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

        }

        @Transactional("reports")
        public void otherManager(Job job) {
            queue.lock(job);
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

        }

        @Transactional
        public void otherThread(Job job) {
            queue.lock(job);
            // expect: UnfencedWrite
            CompletableFuture.runAsync(() -> jdbc.update(Queue.BILL, job.amount(), job.id())).join();

        }

        @Transactional
        public void parallel(Job job) {
            queue.lock(job);
            // expect: UnfencedWrite
            List.of(1, 2).parallelStream().forEach(part -> jdbc.update(Queue.BILL, part, job.id()));

        }

        @Transactional
        public void sequential(Job job) {
            queue.lock(job);
            List.of(1, 2).stream().filter(part -> part > 1).forEach(part -> jdbc.update(Queue.BILL, part, job.id()));
        }

        @Transactional
        public void twoClaims(Job one, Job other) {
            queue.lock(one);
            // expect: UnfencedWrite
            jdbc.update("UPDATE invoice SET total = 0 WHERE id = 1");

        }
    }

    static class OtherPool extends Worker {
        @Autowired @Qualifier("reports") JdbcTemplate reports;

        @Transactional
        public void run(Job job) {
            queue.lock(job);
            // expect: UnfencedWrite
            reports.update(Queue.BILL, job.amount(), job.id());

        }
    }

    static class Templates extends Worker {
        private final TransactionTemplate separate;
        private final TransactionTemplate changedElsewhere;

        Templates(PlatformTransactionManager manager) {
            separate = new TransactionTemplate(manager);
            separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            changedElsewhere = new TransactionTemplate(manager);
            relax(changedElsewhere);
        }

        private static void relax(TransactionTemplate template) {
            template.setPropagationBehaviorName("PROPAGATION_NOT_SUPPORTED");
        }

        public void bothInside(Job job) {
            separate.executeWithoutResult(status -> {
                queue.lock(job);
                jdbc.update(Queue.BILL, job.amount(), job.id());
            });
        }

        @Transactional
        public void checkInside(Job job) {
            separate.executeWithoutResult(status -> queue.lock(job));
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

        }

        public void eitherTemplate(Job job, boolean relaxed) {
            (relaxed ? changedElsewhere : separate).executeWithoutResult(status -> {
                queue.lock(job);
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());

            });
        }
    }

    static class Implementations extends Worker {
        interface Guard {
            void check(Job job);
        }

        static class Locking extends Worker implements Guard {
            @Override
            public void check(Job job) {
                queue.lock(job);
            }
        }

        @Autowired Guard injected;
        private final Guard idle = job -> {};

        @Transactional
        public void bean(Job job) {
            injected.check(job);
            jdbc.update(Queue.BILL, job.amount(), job.id());
        }

        @Transactional
        public void lambda(Job job) {
            idle.check(job);
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());

        }
    }

    static class Scalars extends Worker {
        @Transactional
        public void run(long id, @FencingEpoch long epoch, long amount) {
            if (jdbc.update(Queue.FINISH, id, epoch) > 0) {
                jdbc.update(Queue.BILL, amount, id);
            }
        }

        @Transactional
        public void computedKey(Job job) {
            if (!jdbc.queryForList(Queue.LOCK, job.id() - 1, job.epoch()).isEmpty()) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());

            }
        }

        @Transactional
        public void keyShare(Job job) {
            if (!jdbc.queryForList("SELECT id FROM jobs WHERE id = ? AND lease_epoch = ? FOR KEY SHARE", job.id(), job.epoch()).isEmpty()) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());

            }
        }

        @Transactional
        public void lockOfAnotherTable(Job job) {
            if (!jdbc.queryForList("SELECT j.id FROM jobs j JOIN account a ON a.id = j.id WHERE j.id = ? AND j.lease_epoch = ? FOR UPDATE OF a", job.id(), job.epoch()).isEmpty()) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());

            }
        }

        @Transactional
        public void lockInJoin(Job job) {
            if (!jdbc.queryForList("SELECT j.id FROM jobs j JOIN account a ON a.id = j.id WHERE j.id = ? AND j.lease_epoch = ? FOR UPDATE OF j", job.id(), job.epoch()).isEmpty()) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
            }
        }
    }
}
