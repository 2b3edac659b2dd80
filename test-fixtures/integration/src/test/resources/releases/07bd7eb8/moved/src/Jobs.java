package shop;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.annotations.NonJobWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

record Job(long id, @FencingEpoch long epoch) {}

class Jobs {
    JdbcClient client;
    JdbcTemplate jdbc;

    @ClaimStatement
    @Transactional
    public Optional<Job> claim(long id) {
        if (client.sql("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = client.sql("SELECT LAST_INSERT_ID()").query(Long.class).single();
        return Optional.of(new Job(id, epoch));
    }

    @NonJobWriter(tables = "jobs", reason = "A user starts the job again.")
    public void enqueue(long id) {
        jdbc.update("INSERT INTO jobs (id, status) VALUES (?, 'pending') ON CONFLICT (id) DO UPDATE SET status = excluded.status, lease_epoch = jobs.lease_epoch + 1", id);
    }

    public List<Job> expired() {
        return jdbc.query(
                "SELECT id, lease_epoch FROM jobs WHERE status = 'claimed' AND lease_expires_at < now()",
                (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch")));
    }

    public void release(Job job) {
        jdbc.update("UPDATE jobs SET status = 'pending' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", job.id(), job.epoch());
    }
}

class Worker {
    Jobs jobs;
    LongConsumer mailer;

    public void giveBack(long id, @FencingEpoch long epoch) {
        jobs.enqueue(id);
    }

    @Scheduled(fixedDelay = 1000)
    public void reap() {
        for (Job job : jobs.expired()) {
            jobs.release(job);
            mailer.accept(job.id());
        }
    }
}
