package shop;

import dev.fencing.annotations.FencingEpoch;
import jakarta.transaction.Transactional;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;

record Job(long id, @FencingEpoch long epoch) {}

class Lost extends RuntimeException {}

class Postponed extends RuntimeException {}

/** The write comes before the claim check, so only a rollback keeps a stale worker from committing it. */
class Billing {
    @Autowired JdbcTemplate jdbc;

    @Transactional(dontRollbackOn = Lost.class)
    public void commits(Job job) {
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = total + 1 WHERE id = ?", job.id());
        if (jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ?", job.id(), job.epoch()) == 0) {
            throw new Lost();
        }
    }

    @Transactional(dontRollbackOn = Postponed.class)
    public void rollsBack(Job job) {
        // expect: none
        jdbc.update("UPDATE invoice SET total = total + 1 WHERE id = ?", job.id());
        if (jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ?", job.id(), job.epoch()) == 0) {
            throw new Lost();
        }
    }
}
