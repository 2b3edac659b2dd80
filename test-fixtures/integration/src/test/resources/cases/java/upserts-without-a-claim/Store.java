package example;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.annotations.NonJobWriter;
import org.springframework.jdbc.core.JdbcTemplate;

@NonJobWriter(tables = {"jobs", "tasks"}, reason = "A customer asks for the job again")
class Store {
    JdbcTemplate jdbc;

    // expect: none
    public void enqueue(long id) {
        jdbc.update("INSERT INTO jobs (id, status) VALUES (?, 'pending') ON CONFLICT (id) DO UPDATE SET status = excluded.status, lease_epoch = jobs.lease_epoch + 1", id);
    }

    // expect: none
    public void enqueueOnMySql(long id) {
        jdbc.update("INSERT INTO jobs (id, status) VALUES (?, 'pending') ON DUPLICATE KEY UPDATE status = 'pending', lease_epoch = lease_epoch + 1", id);
    }

    // expect: none
    public void merge(long id) {
        jdbc.update("MERGE INTO jobs j USING (SELECT ? AS id) s ON j.id = s.id WHEN MATCHED THEN UPDATE SET status = 'pending', lease_epoch = j.lease_epoch + 1"
                + " WHEN NOT MATCHED THEN INSERT (id, status) VALUES (s.id, 'pending')", id);
    }

    // expect: none
    public void prioritise(long id) {
        jdbc.update("INSERT INTO jobs (id, status, priority) VALUES (?, 'pending', 9) ON CONFLICT (id) DO UPDATE SET priority = excluded.priority", id);
    }

    // The holder of a job requires the held status.
    // expect: none
    public void cancel(long id) {
        jdbc.update("INSERT INTO jobs (id, status) VALUES (?, 'cancelled') ON CONFLICT (id) DO UPDATE SET status = excluded.status", id);
    }

    // That of a task does not.
    // expect: UnfencedAcknowledgement
    public void cancelTask(long id) {
        jdbc.update("INSERT INTO tasks (id, status) VALUES (?, 'cancelled') ON CONFLICT (id) DO UPDATE SET status = excluded.status", id);
    }

    // expect: UnfencedClaim
    public void reset(long id) {
        jdbc.update("INSERT INTO tasks (id, status, lease_epoch) VALUES (?, 'pending', 0) ON CONFLICT (id) DO UPDATE SET status = 'pending', lease_epoch = excluded.lease_epoch", id);
    }

    // expect: UnfencedClaim
    public void startAtAnyEpoch(long id, long epoch) {
        jdbc.update("INSERT INTO tasks (id, status, lease_epoch) VALUES (?, 'pending', ?) ON CONFLICT (id) DO UPDATE SET status = 'pending', lease_epoch = tasks.lease_epoch + 1", id, epoch);
    }

    // expect: UnfencedClaim
    public void grant(long id) {
        jdbc.update("INSERT INTO tasks (id, status) VALUES (?, 'pending') ON CONFLICT (id) DO UPDATE SET status = 'claimed', worker = 'me'", id);
    }
}

class Worker {
    JdbcTemplate jdbc;
    Store store;

    @ClaimStatement
    public Long claim(long id) {
        return jdbc.queryForObject("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending' RETURNING lease_epoch", Long.class, id);
    }

    @ClaimStatement
    public Long claimTask(long id) {
        return jdbc.queryForObject("UPDATE tasks SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending' RETURNING lease_epoch", Long.class, id);
    }

    public boolean complete(long id, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", id, epoch) == 1;
    }

    public boolean completeTask(long id, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE tasks SET status = 'done' WHERE id = ? AND lease_epoch = ?", id, epoch) == 1;
    }

    // A stale worker would end its successor's claim.
    // expect: UnfencedAcknowledgement
    public void giveBack(long id, @FencingEpoch long epoch) {
        store.enqueue(id);
    }
}
