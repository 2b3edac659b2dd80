package shop;

import dev.fencing.annotations.*;
import java.util.Optional;
import org.springframework.jdbc.core.JdbcTemplate;

/** Each iteration that claims has a job of its own, with or without a variable for it. */
@ClaimTable(value = "jobs", keyColumns = "id")
class Poller {
    record Job(long id, @FencingEpoch long epoch) {}

    JdbcTemplate jdbc;

    @ClaimStatement
    Optional<Job> claim() {
        return jdbc.query(
                        "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING id, lease_epoch",
                        (row, number) -> new Job(row.getLong("id"), row.getLong("lease_epoch")))
                .stream()
                .findFirst();
    }

    void run(Job job) {
        if (jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", job.id(), job.epoch()) == 0) {
            return;
        }
    }

    void eachJob() {
        while (true) {
            claim().ifPresentOrElse(this::run, Thread::yield);
        }
    }

    void sameJob(Job first) {
        while (true) {
            claim().ifPresent(System.out::println);
            // expect: FencedOutSwallowed
            run(first);
        }
    }
}
