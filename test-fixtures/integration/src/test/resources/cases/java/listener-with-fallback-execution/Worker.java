package shop;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.event.TransactionalEventListener;

record Job(long id, @FencingEpoch long epoch) {}

record Added() {}

record Imported() {}

/** Without a transaction, a listener with a fallback runs in place, so the publisher's work follows its acknowledgement. */
class Worker {
    @Autowired JdbcTemplate jdbc;
    @Autowired ApplicationEventPublisher events;

    @ClaimStatement
    List<Job> claim() {
        return jdbc.query(
                "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING *",
                (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch")));
    }

    void publishAdded() {
        events.publishEvent(new Added());
        jdbc.update("DELETE FROM draft");
    }

    @TransactionalEventListener
    void onAdded(Added event) {
        for (Job job : claim()) {
            // expect: none
            jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ?", job.id(), job.epoch());
        }
    }

    void publishImported() {
        events.publishEvent(new Imported());
        jdbc.update("DELETE FROM draft");
    }

    @TransactionalEventListener(fallbackExecution = true)
    void onImported(Imported event) {
        for (Job job : claim()) {
            // expect: FencedResultIgnored
            jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ?", job.id(), job.epoch());
        }
    }
}
