package example;

import dev.fencing.annotations.*;
import java.util.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

class Worker {
    record Job(long id, @FencingEpoch long epoch) {}

    JdbcTemplate jdbc;

    @ClaimStatement
    List<Job> claim() {
        return jdbc.query(
                "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING id, lease_epoch",
                (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch")));
    }

    @Scheduled(fixedDelay = 1000)
    void run() {
        for (Job job : claim()) {
            note(job);
        }
    }

    @UnfencedWriteAllowed(tables = "invoice", reason = "a repeat does no harm")
    void note(Job job) {
        mark(job);
        count(job.id());
    }

    private void mark(Job job) {
        jdbc.update("UPDATE invoice SET seen = TRUE WHERE job_id = ?", job.id());
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    void bypass() {
        for (Job job : claim()) {
            count(job.id());
        }
    }
    private void count(long id) {
        jdbc.update("UPDATE invoice SET views = views + 1 WHERE job_id = ?", id);
    }
}
