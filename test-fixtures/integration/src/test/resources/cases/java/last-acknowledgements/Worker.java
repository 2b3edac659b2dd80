package example;

import dev.fencing.annotations.*;
import java.util.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

class Worker {
    record Job(long id, @FencingEpoch UUID ticket) {}

    record Line(long jobId) {}

    static final String HELD = " WHERE id = ? AND ticket = ? AND status = 'claimed'";

    JdbcTemplate jdbc;
    java.io.PrintWriter export;
    boolean done;

    @ClaimStatement
    int claim(UUID ticket) {
        return jdbc.update("UPDATE jobs SET status = 'claimed', ticket = ? WHERE status = 'pending'", ticket);
    }

    int finish(long id, @FencingEpoch UUID ticket) {
        return jdbc.update("UPDATE jobs SET status = 'done'" + HELD, id, ticket);
    }

    @Scheduled(fixedDelay = 1000)
    void goesOnWithTheNextJob() {
        UUID ticket = UUID.randomUUID();
        if (claim(ticket) == 0) {
            return;
        }
        for (long id : jdbc.queryForList("SELECT id FROM jobs WHERE ticket = ?", Long.class, ticket)) {
            export.println(id);
            finish(id, ticket);
        }
    }

    void logsEachLostJob(List<Long> ids, @FencingEpoch UUID ticket) {
        ids.forEach(id -> {
            if (finish(id, ticket) == 0) {
                System.err.println("lost " + id);
            }
        });
    }

    // expect: FencedOutSwallowed
    void goesOnWithTheSameJob(List<Line> lines, @FencingEpoch UUID ticket) {
        for (Line line : lines) {
            if (finish(line.jobId(), ticket) == 0) {
                System.err.println("lost");
            }
        }
    }

    void logsTheCount(Job job) {
        System.out.println(finish(job.id(), job.ticket()));
    }

    void deletes(Job job, javax.sql.DataSource pool) throws java.sql.SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.prepareStatement("DELETE FROM jobs" + HELD)) {
            statement.setLong(1, job.id());
            statement.setObject(2, job.ticket());
            statement.executeUpdate();
        }
    }

    // expect: FencedResultIgnored
    void renews(Job job) {
        jdbc.update("UPDATE jobs SET lease_expires_at = now() + INTERVAL '1 minute'" + HELD, job.id(), job.ticket());
    }

    // expect: FencedResultIgnored
    void recordsProgress(Job job) {
        jdbc.update("UPDATE jobs SET progress = 50" + HELD, job.id(), job.ticket());
    }

    // expect: FencedResultIgnored
    boolean reportsSuccess(Job job) {
        finish(job.id(), job.ticket());
        return true;
    }

    // expect: FencedResultIgnored
    void setsAFlag(Job job) {
        finish(job.id(), job.ticket());
        done = true;
    }

    // expect: FencedResultIgnored
    void writesAFile(Job job) {
        finish(job.id(), job.ticket());
        export.println(job.id());
    }

    // expect: FencedResultIgnored
    void runsUnknownCode(Job job, Runnable next) {
        finish(job.id(), job.ticket());
        next.run();
    }

    // expect: FencedResultIgnored
    void mayRunInItsCallersTransaction(Job job) {
        jdbc.update("DELETE FROM upload WHERE job_id = ?", job.id());
        finish(job.id(), job.ticket());
    }
}
