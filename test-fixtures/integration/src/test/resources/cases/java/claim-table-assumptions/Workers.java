package shop;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.NonJobWriter;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

@Entity
class Parcel {
    @Id Long id;
    String address;
    boolean shipped;
}

class Jobs {
    @Autowired JdbcTemplate jdbc;
    @Autowired EntityManager entities;

    @ClaimStatement
    public List<Job> claim(long id) {
        return jdbc.query("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending'"
                + " RETURNING lease_epoch", (row, n) -> new Job(id, row.getLong(1), 0), id);
    }

    @Transactional
    public void ship(Job job) {
        if (jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", job.id(), job.epoch()) == 1) {
            unlocked(job.id());
            entities.find(Parcel.class, job.id(), LockModeType.PESSIMISTIC_WRITE).shipped = true;
        }
    }

    private void unlocked(long id) {
        // expect: UnlockedRead
        entities.find(Parcel.class, id).shipped = true;
    }

    @Transactional
    @NonJobWriter(tables = "parcel", reason = "A customer moves")
    public void move(long id, String address) {
        entities.find(Parcel.class, id).address = address;
    }

    @NonJobWriter(tables = "jobs", reason = "An operator gives a job up")
    public void abort(long id) {
        jdbc.update("UPDATE jobs SET status = 'failed' WHERE id = ? AND status = 'claimed'", id);
    }

    @NonJobWriter(tables = "jobs", reason = "Old jobs come first")
    public void hurry(long id) {
        jdbc.update("UPDATE jobs SET priority = 1 WHERE id = ?", id);
    }
}

/** Code that has run a job, or has only looked at it, must not end it with the operator's statement. */
class Workers {
    @Autowired Jobs jobs;

    private void process(long id) {
        jobs.claim(id).forEach(jobs::ship);
    }

    public void catchesAboveTheClaim(long id) {
        try {
            process(id);
        } catch (RuntimeException e) {
            // expect: UnfencedAcknowledgement
            giveUp(id);
        }
    }

    private void giveUp(long id) {
        jobs.abort(id);
    }

    public void dispatches(long id, boolean runs) {
        if (runs) {
            process(id);
        } else {
            giveUp(id);
        }
    }

    public void restarts(long id) {
        giveUp(id);
        process(id);
    }

    @Scheduled(fixedDelay = 1000)
    public void watches() {
        jobs.hurry(1);

        // expect: UnfencedAcknowledgement
        List.of(1L, 2L).forEach(jobs::abort);
    }

    @Scheduled(cron = "@midnight")
    @NonJobWriter(tables = "jobs", reason = "The import never runs into the next day")
    public void endsAnyClaim() {
        jobs.abort(1);
    }
}
