import dev.fencing.annotations.*;
import org.springframework.jdbc.core.JdbcTemplate;

@NonJobWriter(tables = "jobs", reason = "the admin pages")
class Desk {
    JdbcTemplate jdbc;

    // expect: none
    void prioritise(long id) {
        jdbc.update("UPDATE jobs SET priority = priority + 1 WHERE id = ?", id);
    }

    // expect: none
    void cancel(long id) {
        jdbc.update("UPDATE jobs SET status = 'cancelled', worker = NULL, lease_epoch = lease_epoch + 1 WHERE id = ?", id);
    }

    // expect: none
    void delete(long id) {
        jdbc.update("DELETE FROM jobs WHERE id = ?", id);
    }

    // expect: none
    void purge() {
        jdbc.update("DELETE FROM jobs WHERE status = 'done'");
    }

    // expect: UnfencedAcknowledgement
    void cancelUnnoticed(long id) {
        jdbc.update("UPDATE jobs SET status = 'cancelled' WHERE id = ?", id);
    }

    // expect: UnfencedAcknowledgement
    void extend(long id) {
        jdbc.update("UPDATE jobs SET lease_expires_at = now() + INTERVAL '1 hour' WHERE id = ?", id);
    }

    // expect: UnfencedAcknowledgement
    void reassign(long id) {
        jdbc.update("UPDATE jobs SET worker = 'other', lease_epoch = lease_epoch + 1 WHERE id = ?", id);
    }

    // expect: UnfencedAcknowledgement
    void renumber(long id) {
        jdbc.update("UPDATE jobs SET id = id + 1 WHERE id = ?", id);
    }

    // expect: UnfencedAcknowledgement
    void reset(long id) {
        jdbc.update("UPDATE jobs SET status = 'new', lease_epoch = 0 WHERE id = ?", id);
    }

    // expect: UnfencedAcknowledgement
    void ofHolder(long id, @FencingEpoch long epoch) {
        jdbc.update("UPDATE jobs SET progress = 1 WHERE id = ?", id);
    }
}
