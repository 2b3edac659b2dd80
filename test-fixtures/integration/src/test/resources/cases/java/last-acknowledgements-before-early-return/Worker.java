package shop;

import dev.fencing.annotations.ClaimStatement;
import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.support.TransactionTemplate;

/** A helper gives up its job, and its result makes the caller stop. */
abstract class Worker {
    static final String HELD = " WHERE id = ? AND lease_epoch = ? AND status = 'claimed'";

    @Autowired JdbcTemplate jdbc;
    @Autowired TransactionTemplate template;

    @ClaimStatement List<Job> claimAll() {
        return jdbc.query(
                "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING id, lease_epoch",
                (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch"), 0));
    }

    Object cached(Job job) {
        return job.amount() > 9 ? job : null;
    }

    void send(Object input) {
        jdbc.update("INSERT INTO mail VALUES (?)", input);
    }

    static class ReturnsNull extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = prepare(job);
            if (input == null) {
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class ReturnsFalse extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            if (!prepare(job)) {
                return;
            }
            send(job);
        }

        boolean prepare(Job job) {
            if (job.amount() == 0) {
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return false;
            }
            return true;
        }
    }

    static class WorksOnlyIfTrue extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            boolean isReady = prepare(job);
            if (isReady && job.id() > 0) {
                send(job);
            }
        }

        boolean prepare(Job job) {
            if (job.amount() == 0) {
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return false;
            }
            return true;
        }
    }

    static class AssignsAgain extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = cached(job);
            if (input == null) {
                input = prepare(job);
                if (null == input) {
                    return;
                }
            }
            send(input);
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class ReturnsTestedVariable extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = prepare(job);
            if (input == null) {
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            Object cached = cached(job);
            if (cached == null) {
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
            }
            return cached;
        }
    }

    static class PassesNullOn extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = load(job);
            if (input == null) {
                return;
            }
            send(input);
        }

        Object load(Job job) {
            return prepare(job);
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class WrongDoesNotTest extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            send(prepare(job));
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class WrongTestsOtherWay extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = prepare(job);
            if (input != null) {
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class WrongWorksIfFalse extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            if (prepare(job)) {
                return;
            }
            send(job);
        }

        boolean prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return false;
            }
            return true;
        }
    }

    static class WrongTestsOtherVariable extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object other = cached(job);
            Object input = prepare(job);
            if (other == null) {
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class WrongReplacesResult extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = prepare(job);
            if (job.id() > 0) {
                input = job;
            }
            if (input == null) {
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class WrongReplacesResultInTest extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = prepare(job);
            if ((input = job) == null) {
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class WrongWrapsResult extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = String.valueOf(prepare(job));
            if (input == null) {
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class WrongStopsSometimes extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = prepare(job);
            if (input == null && job.id() > 0) {
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class WrongWorksBeforeReturn extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = prepare(job);
            if (input == null) {
                send(job);
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class WrongWorksInFinally extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            try {
                if (prepare(job) == null) {
                    return;
                }
            } finally {
                send(job);
            }
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class WrongTriesAgain extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            for (int i = 0; i < 3; i++) {
                Object input = prepare(job);
                if (input != null) {
                    send(input);
                }
            }
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class WrongTestsEarlierResult extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = job;
            for (int i = 0; i < 3; i++) {
                if (input == null) {
                    send(job);
                    return;
                }
                input = prepare(job);
            }
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class WrongKeepsResultInField extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            kept = prepare(job);
            if (kept == null) {
                return;
            }
            send(kept);
        }

        Object kept;

        Object prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class WrongReturnsValueSometimes extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = prepare(job);
            if (input == null) {
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                if (job.id() > 0) {
                    return null;
                }
            }
            return job;
        }
    }

    static class WrongReturnsValueInFinally extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = prepare(job);
            if (input == null) {
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            try {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            } finally {
                if (job.id() > 0) {
                    return job;
                }
            }
        }
    }

    static class WrongReturnsPresentVariable extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = prepare(job);
            if (input == null) {
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            Object cached = cached(job);
            if (cached != null) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
            }
            return cached;
        }
    }

    static class WrongReturnsChangedVariable extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = prepare(job);
            if (input == null) {
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            Object cached = cached(job);
            if (cached == null) {
                cached = job;
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
            }
            return cached;
        }
    }

    static class WrongTestsEitherVariable extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = prepare(job);
            if (input == null) {
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            Object cached = cached(job);
            if (cached == null || job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
            }
            return cached;
        }
    }

    static class WrongReplacesNullOnTheWay extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = load(job);
            if (input == null) {
                return;
            }
            send(input);
        }

        Object load(Job job) {
            Object input = prepare(job);
            return input == null ? job : input;
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }

    static class WrongReturnsFromCallback extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = prepare(job);
            if (input == null) {
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            template.execute(status -> {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            });
            return job;
        }
    }

    static class WrongCatchesException extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            Object input = job;
            try {
                input = prepare(job);
            } catch (IllegalStateException e) {
                e.getMessage();
            }
            if (input == null) {
                return;
            }
            send(input);
        }

        Object prepare(Job job) {
            // expect: FencedResultIgnored
            jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
            if (job.amount() == 0) {
                throw new IllegalStateException();
            }
            return null;
        }
    }

    static class SetsResultVariable extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            if (prepare(job) == false) {
                return;
            }
            send(job);
        }

        boolean prepare(Job job) {
            boolean isReady = true;
            if (job.amount() == 0) {
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                isReady = false;
            }
            return isReady;
        }
    }

    static class WrongComparesWithTrue extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            if (prepare(job) == true) {
                return;
            }
            send(job);
        }

        boolean prepare(Job job) {
            boolean isReady = true;
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                isReady = false;
            }
            return isReady;
        }
    }

    static class WrongResetsResultVariable extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            if (prepare(job) == false) {
                return;
            }
            send(job);
        }

        boolean prepare(Job job) {
            boolean isReady = true;
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                isReady = false;
            }
            isReady |= job.id() > 0;
            return isReady;
        }
    }

    static class WrongSetsResultSometimes extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            if (prepare(job) == false) {
                return;
            }
            send(job);
        }

        boolean prepare(Job job) {
            boolean isReady = true;
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                if (job.id() > 0) {
                    isReady = false;
                }
            }
            return isReady;
        }
    }

    static class WrongUsesNullBeforeTest extends Worker {
        @Scheduled(fixedDelay = 1000) void poll() {
            for (Job job : claimAll()) {
                run(job);
            }
        }

        void run(Job job) {
            try {
                Object input = prepare(job);
                String text = input.toString();
                if (input == null) {
                    return;
                }
                send(text);
            } catch (RuntimeException e) {
                send(job);
            }
        }

        Object prepare(Job job) {
            if (job.amount() == 0) {
                // expect: FencedResultIgnored
                jdbc.update("UPDATE jobs SET status = 'pending'" + HELD, job.id(), job.epoch());
                return null;
            }
            return job;
        }
    }
}
