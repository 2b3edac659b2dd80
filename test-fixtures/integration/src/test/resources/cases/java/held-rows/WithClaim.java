package shop;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import java.util.UUID;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** A claim that has found its row fences the writes of its own transaction. */
class WithClaim {
    record Task(long id, @FencingEpoch UUID ticket) {}

    static class Claims extends Worker {
        @ClaimStatement public List<Job> claim(long id) {
            return jdbc.query("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending' RETURNING lease_epoch", (row, n) -> new Job(id, row.getLong("lease_epoch"), 1), id);
        }

        @ClaimStatement public List<Task> batch() {
            UUID ticket = UUID.randomUUID();
            return jdbc.query("UPDATE batches SET status = 'claimed', ticket = ? WHERE status = 'pending' RETURNING id", (row, n) -> new Task(row.getLong("id"), ticket), ticket);
        }
    }

    static class InClaimMethod extends Worker {
        @ClaimStatement @Transactional public Task claim(long id) {
            UUID ticket = UUID.randomUUID();
            int count = jdbc.update("UPDATE tasks SET status = 'claimed', ticket = ? WHERE id = ? AND status = 'pending'", ticket, id);
            if (count == 0) {
                return null;
            }
            jdbc.update(Queue.BILL, 1, id);
            return new Task(id, ticket);
        }
    }

    static class AfterInsert extends Worker {
        @ClaimStatement @Transactional public Task claim(long id) {
            UUID ticket = UUID.randomUUID();
            jdbc.update("INSERT INTO tasks (id, status, ticket) VALUES (?, 'claimed', ?)", id, ticket);
            jdbc.update(Queue.BILL, 1, id);
            return new Task(id, ticket);
        }
    }

    static class WrongAfterSkippedInsert extends Worker {
        @ClaimStatement @Transactional public Task claim(long id) {
            UUID ticket = UUID.randomUUID();
            int count = jdbc.update("INSERT INTO tasks (id, status, ticket) VALUES (?, 'claimed', ?) ON CONFLICT DO NOTHING", id, ticket);
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, 1, id);
            return count == 0 ? null : new Task(id, ticket);
        }
    }

    static class ForEachReturnedRow extends Worker {
        @ClaimStatement @Transactional public List<Job> claim() {
            List<Job> won = jdbc.query("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING id, lease_epoch", (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch"), 1));
            for (Job job : won) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
            }
            return won;
        }
    }

    static class WrongForEachCandidate extends Worker {
        @ClaimStatement @Transactional public List<Job> claim(List<Long> ids) {
            List<Job> won = jdbc.query("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING id, lease_epoch", (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch"), 1));
            if (!won.isEmpty()) {
                // expect: UnfencedWrite
                ids.forEach(id -> jdbc.update(Queue.BILL, 1, id));
            }
            return won;
        }
    }

    static class InCaller extends Worker {
        @Autowired Claims claims;

        @Scheduled @Transactional public void run() {
            for (Job job : claims.claim(1)) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
            }
        }
    }

    static class WrongLoserWritesToo extends Worker {
        @ClaimStatement @Transactional public Task claim(long id) {
            UUID ticket = UUID.randomUUID();
            int count = jdbc.update("UPDATE tasks SET status = 'claimed', ticket = ? WHERE id = ? AND status = 'pending'", ticket, id);
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, 1, id);
            return count == 0 ? null : new Task(id, ticket);
        }
    }

    static class WrongCallerIgnoresResult extends Worker {
        @Autowired Claims claims;

        @Scheduled @Transactional public void run() {
            List<Job> won = claims.claim(1);
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, won.size(), 1);
        }
    }

    static class WrongClaimHasCommitted extends Worker {
        @Autowired Claims claims;

        @Scheduled public void run() {
            List<Job> won = tx.execute(status -> claims.claim(1));
            tx.executeWithoutResult(status -> {
                for (Job job : won) {
                    // expect: UnfencedWrite
                    jdbc.update(Queue.BILL, job.amount(), job.id());
                }
            });
        }
    }

    static class WrongOldResult extends Worker {
        @Autowired Claims claims;

        public void run(Job old) {
            store(old.id(), old.amount());
        }

        void store(long id, long result) {
            tx.executeWithoutResult(status -> {
                for (Job job : claims.claim(id)) {
                    // expect: UnfencedWrite
                    jdbc.update(Queue.BILL, result, job.id());
                }
            });
        }
    }

    static class WrongResultOfPreviousRound extends Worker {
        @Autowired Claims claims;

        @Scheduled public void run() {
            long sum = 0;
            while (sum < 9) {
                sum = step(sum);
            }
        }
        long step(long sum) {
            return tx.execute(status -> {
                for (Job job : claims.claim(1)) {
                    queue.lock(job);
                    // expect: UnfencedWrite
                    jdbc.update(Queue.BILL, sum, job.id());
                    return job.amount();
                }
                return 0L;
            });
        }
    }

    static class TicketWithoutKey extends Worker {
        @Transactional public void run(Task task) {
            if (jdbc.update("UPDATE tasks SET status = 'done' WHERE ticket = ?", task.ticket()) == 1) {
                jdbc.update(Queue.BILL, 1, task.id());
            }
        }
    }

    static class WrongTicketOfBatchWithoutKey extends Worker {
        @Transactional public void run(Task task) {
            if (jdbc.update("UPDATE batches SET status = 'done' WHERE ticket = ?", task.ticket()) > 0) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, 1, task.id());
            }
        }
    }
}
