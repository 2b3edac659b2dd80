package shop;

import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.event.TransactionalEventListener;

/** A last acknowledgement needs no test, whichever way leads to it. */
abstract class Worker {
    enum Outcome { DONE, FAILED }

    static final String HELD = " WHERE id = ? AND lease_epoch = ? AND status = 'claimed'";

    @Autowired JdbcTemplate jdbc;
    @Autowired Queue queue;
    @Autowired Source source;
    @Autowired Sink sink;
    @Autowired Runner runner;
    @Autowired ApplicationEventPublisher events;

    static class ClaimsBehindInterface extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            source.claim().ifPresent(job -> {
                jdbc.update("DELETE FROM upload WHERE job_id = ?", job.id());
                jdbc.update("UPDATE jobs SET status = 'done'" + HELD, job.id(), job.epoch());
            });
        }
    }

    static class ClaimsInLoop extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            Optional<Job> next;
            while ((next = source.claim()).isPresent()) {
                Job job = next.get();
                jdbc.update("DELETE FROM upload WHERE job_id = ?", job.id());
                jdbc.update("UPDATE jobs SET status = 'done'" + HELD, job.id(), job.epoch());
            }
        }
    }

    static class EndsBehindInterface extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : queue.claimAll()) {
                jdbc.update("DELETE FROM upload WHERE job_id = ?", job.id());
                sink.finish(job.id(), job.epoch());
            }
        }
    }

    static class BindsOutcome extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : queue.claimAll()) {
                end(job, "failed");
            }
        }

        private boolean end(Job job, String outcome) {
            return jdbc.update("UPDATE jobs SET status = ?" + HELD, outcome, job.id(), job.epoch()) == 1;
        }
    }

    static class BindsEitherOutcome extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : queue.claimAll()) {
                try {
                    jdbc.update("DELETE FROM upload WHERE job_id = ?", job.id());
                    end(job, "done");
                } catch (RuntimeException e) {
                    end(job, "failed");
                }
            }
        }

        private boolean end(Job job, String outcome) {
            return jdbc.update("UPDATE jobs SET status = ?" + HELD, outcome, job.id(), job.epoch()) == 1;
        }
    }

    static class BindsEnum extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : queue.claimAll()) {
                end(job, job.amount() > 0 ? Outcome.DONE : Outcome.FAILED);
            }
        }

        private boolean end(Job job, Outcome outcome) {
            return jdbc.update("UPDATE jobs SET status = ?" + HELD, outcome.name(), job.id(), job.epoch()) == 1;
        }
    }

    static class ChoosesOutcome extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : queue.claimAll()) {
                jdbc.update("UPDATE jobs SET status = ?" + HELD, job.amount() > 0 ? "done" : "failed", job.id(), job.epoch());
            }
        }
    }

    static class InRunner extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : queue.claimAll()) {
                jdbc.update("DELETE FROM upload WHERE job_id = ?", job.id());
                runner.write(() -> jdbc.update("UPDATE jobs SET status = 'done'" + HELD, job.id(), job.epoch()));
            }
        }
    }

    static class InTemplateOfRunner extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : queue.claimAll()) {
                jdbc.update("DELETE FROM upload WHERE job_id = ?", job.id());
                runner.inTemplate(() -> jdbc.update("UPDATE jobs SET status = 'done'" + HELD, job.id(), job.epoch()));
            }
        }
    }

    static class Rethrows extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            jdbc.update("INSERT INTO report VALUES (?)", work());
        }

        Object work() {
            Job job = source.claim().orElseThrow();
            try {
                return List.of(job.amount());
            } catch (RuntimeException e) {
                jdbc.update("UPDATE jobs SET status = 'failed'" + HELD, job.id(), job.epoch());
                throw e;
            }
        }
    }

    static class ListensAfterCommit extends Worker {
        record Added() {}

        void add() {
            events.publishEvent(new Added());
            jdbc.update("DELETE FROM draft");
        }

        @TransactionalEventListener void on(Added event) {
            source.claim().ifPresent(job -> jdbc.update("UPDATE jobs SET status = 'done'" + HELD, job.id(), job.epoch()));
        }
    }

    static class WrongListensInPlace extends Worker {
        record Added() {}

        void add() {
            events.publishEvent(new Added());
            jdbc.update("DELETE FROM draft");
        }

        @EventListener void on(Added event) {
            // expect: FencedResultIgnored
            source.claim().ifPresent(job -> jdbc.update("UPDATE jobs SET status = 'done'" + HELD, job.id(), job.epoch()));
        }
    }

    static class WrongListensWithClaim extends Worker {
        record Worked(Job job) {}

        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : queue.claimAll()) {
                events.publishEvent(new Worked(job));
            }
        }

        @TransactionalEventListener void on(Worked event) {
            Job job = event.job();
            // expect: FencedResultIgnored
            jdbc.update("UPDATE jobs SET status = 'done'" + HELD, job.id(), job.epoch());
            jdbc.update("DELETE FROM upload WHERE job_id = ?", job.id());
        }
    }

    static class WrongRethrowsToWork extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            try {
                work();
            } catch (RuntimeException e) {
                jdbc.update("DELETE FROM upload");
            }
        }

        Object work() {
            Job job = source.claim().orElseThrow();
            try {
                return List.of(job.amount());
            } catch (RuntimeException e) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'failed'" + HELD, job.id(), job.epoch());
                throw e;
            }
        }
    }

    static class WrongMayNotRethrow extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            work();
            jdbc.update("DELETE FROM upload");
        }

        void work() {
            Job job = source.claim().orElseThrow();
            // expect: FencedResultIgnored
            jdbc.update("UPDATE jobs SET status = 'done'" + HELD, job.id(), job.epoch());
            if (job.amount() > 0) {
                throw new IllegalStateException();
            }
        }
    }

    static class WrongWorksAfterInterface extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : queue.claimAll()) {
                // expect: FencedResultIgnored
                sink.finish(job.id(), job.epoch());
                jdbc.update("DELETE FROM upload WHERE job_id = ?", job.id());
            }
        }
    }

    static class WrongOutcomeKeepsClaim extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : queue.claimAll()) {
                // expect: FencedResultIgnored
                end(job, "claimed");
            }
        }

        private boolean end(Job job, String outcome) {
            return jdbc.update("UPDATE jobs SET status = ?" + HELD, outcome, job.id(), job.epoch()) == 1;
        }
    }

    static class WrongOutcomeMayKeepClaim extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : queue.claimAll()) {
                // expect: FencedResultIgnored
                end(job, job.amount() > 0 ? "done" : "claimed");
            }
        }

        private boolean end(Job job, String outcome) {
            return jdbc.update("UPDATE jobs SET status = ?" + HELD, outcome, job.id(), job.epoch()) == 1;
        }
    }

    static class WrongUnknownOutcome extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : queue.claimAll()) {
                // expect: FencedResultIgnored
                end(job, System.getenv("OUTCOME"));
            }
        }

        private boolean end(Job job, String outcome) {
            return jdbc.update("UPDATE jobs SET status = ?" + HELD, outcome, job.id(), job.epoch()) == 1;
        }
    }

    static class WrongWorksInRunner extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : queue.claimAll()) {
                runner.write(() -> {
                    jdbc.update("DELETE FROM upload WHERE job_id = ?", job.id());
                    // expect: FencedResultIgnored
                    jdbc.update("UPDATE jobs SET status = 'done'" + HELD, job.id(), job.epoch());
                });
            }
        }
    }

    static class WrongRunnerWorks extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : queue.claimAll()) {
                // expect: FencedResultIgnored
                runner.audited(() -> jdbc.update("UPDATE jobs SET status = 'done'" + HELD, job.id(), job.epoch()));
            }
        }
    }

    static class WrongWorksAfterRunner extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : queue.claimAll()) {
                // expect: FencedResultIgnored
                runner.write(() -> jdbc.update("UPDATE jobs SET status = 'done'" + HELD, job.id(), job.epoch()));
                jdbc.update("DELETE FROM upload WHERE job_id = ?", job.id());
            }
        }
    }
}
