package com.example.carried;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;

record Job(long id, @FencingEpoch long epoch) {}

class Jobs {

    private static final RowMapper<Job> ROW = (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch"));

    JdbcTemplate jdbc;

    @ClaimStatement
    List<Job> claim(long id) {
        return jdbc.query("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending' RETURNING id, lease_epoch", ROW, id);
    }

    List<Job> all() {
        return jdbc.query("SELECT id, lease_epoch FROM jobs", ROW);
    }

    void enqueue(Job job) {
        jdbc.update("INSERT INTO jobs (id, status) VALUES (?, 'pending')", job.id());
    }

    void renew(Job job, java.time.Instant until) {
        if (jdbc.update("UPDATE jobs SET lease_expires_at = ? WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", until, job.id(), job.epoch()) == 0) {
            throw new IllegalStateException();
        }
    }

    @FencedWrite("stock")
    void write(Job job, long quantity) {
        if (jdbc.update("UPDATE stock SET quantity = ?, writer_epoch = ? WHERE id = ? AND writer_epoch < ?", quantity, job.epoch(), job.id(), job.epoch()) == 0) {
            throw new IllegalStateException();
        }
    }

    long count(long id) {
        return id * System.nanoTime();
    }
}
