package shop;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

record Job(long id, @FencingEpoch long epoch, long parent) {}

class Lost extends RuntimeException {}

interface Mail {
    void send(long id);
}

@Entity
@Table(name = "jobs")
class JobRow {
    @Id @GeneratedValue Long id;
    String status;
    long leaseEpoch;
    Instant leaseExpiresAt;
    long parent;

    Job asJob() {
        return new Job(id, leaseEpoch, parent);
    }
}

@Service
class Jobs {
    static final String TAKE = "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1, lease_expires_at = now() + INTERVAL '1' MINUTE";
    static final String OWN = " WHERE id = ? AND lease_epoch = ? AND status = 'claimed'";

    @Autowired JdbcTemplate jdbc;

    @ClaimStatement
    public Job next() {
        return jdbc.queryForObject(
                TAKE + " WHERE id = (SELECT id FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *",
                (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch"), row.getLong("parent")));
    }

    @ClaimStatement
    public int take(long id) {
        return jdbc.update(TAKE + " WHERE id = ? AND status = 'pending'", id);
    }

    public List<Long> waiting() {
        return jdbc.queryForList("SELECT id FROM jobs WHERE status = 'pending'", Long.class);
    }

    public boolean lock(Job job) {
        return !jdbc.queryForList("SELECT id FROM jobs" + OWN + " FOR UPDATE", job.id(), job.epoch()).isEmpty();
    }

    public boolean finish(Job job) {
        return jdbc.update("UPDATE jobs SET status = 'done'" + OWN, job.id(), job.epoch()) == 1;
    }

    public void enqueue(long parent) {
        jdbc.update("INSERT INTO jobs (parent, status) VALUES (?, 'pending')", parent);
    }

    public void bill(long id) {
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", id);
    }
}
