package shop;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

record Job(long id, @FencingEpoch long epoch) {}

interface Finisher {
    boolean finish(Job job);
}

class JdbcFinisher implements Finisher {
    JdbcTemplate jdbc;

    @Override
    public boolean finish(Job job) {
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", job.id(), job.epoch()) == 1;
    }
}

/** The answer of a class counts although a lambda could implement its interface too. */
class Worker {
    JdbcTemplate jdbc;
    Finisher finisher;

    @ClaimStatement
    List<Job> claim() {
        return jdbc.query(
                "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1, lease_expires_at = now() + INTERVAL '30 seconds'"
                        + " WHERE id = (SELECT id FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id, lease_epoch",
                (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch")));
    }

    void ignores() {
        for (Job job : claim()) {
            // expect: FencedResultIgnored
            finisher.finish(job);

            ship(job);
        }
    }

    void tests() {
        for (Job job : claim()) {
            if (finisher.finish(job)) {
                ship(job);
            }
        }
    }

    void endsWithIt() {
        claim().forEach(job -> {
            finisher.finish(job);
        });
    }

    private void ship(Job job) {
        jdbc.update("INSERT INTO shipments (job) VALUES (?)", job.id());
    }
}
