import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import org.springframework.jdbc.core.JdbcTemplate;

class Holder {
    JdbcTemplate jdbc;

    @ClaimStatement
    long claimJobs(long id) {
        return jdbc.queryForObject("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1,"
                + " lease_expires_at = now() + INTERVAL '1 minute' WHERE id = ? AND status = 'pending' RETURNING lease_epoch", Long.class, id);
    }

    @ClaimStatement
    long claimTasks(long id) {
        return jdbc.queryForObject("UPDATE tasks SET status = 'claimed', lease_epoch = lease_epoch + 1,"
                + " lease_expires_at = now() + INTERVAL '1 minute' WHERE id = ? AND status = 'pending' RETURNING lease_epoch", Long.class, id);
    }

    @ClaimStatement
    long claimMails(long id) {
        return jdbc.queryForObject("UPDATE mails SET status = 'claimed', lease_epoch = lease_epoch + 1,"
                + " lease_expires_at = now() + INTERVAL '1 minute' WHERE id = ? AND status = 'pending' RETURNING lease_epoch", Long.class, id);
    }

    int complete(long id, @FencingEpoch long epoch) {
        // expect: UnfencedAcknowledgement
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ?", id, epoch);
    }

    int completeHeld(long id, @FencingEpoch long epoch) {
        // expect: none
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", id, epoch);
    }

    int completeOpen(long id, @FencingEpoch long epoch) {
        // expect: none
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND closed_at IS NULL", id, epoch);
    }

    int completeUnlessDone(long id, @FencingEpoch long epoch) {
        // expect: UnfencedAcknowledgement
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status <> 'done'", id, epoch);
    }

    int remove(long id, @FencingEpoch long epoch) {
        // expect: UnfencedAcknowledgement
        return jdbc.update("DELETE FROM jobs WHERE id = ? AND lease_epoch = ?", id, epoch);
    }

    int completeTask(long id, @FencingEpoch long epoch) {
        // expect: none
        return jdbc.update("UPDATE tasks SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", id, epoch);
    }

    int completeMail(long id, @FencingEpoch long epoch, String status) {
        return jdbc.update("UPDATE mails SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = ?", id, epoch, status);
    }

    boolean lock(long id, @FencingEpoch long epoch) {
        // expect: UnfencedAcknowledgement
        return !jdbc.queryForList("SELECT id FROM jobs WHERE id = ? AND lease_epoch = ? FOR SHARE", id, epoch).isEmpty();
    }

    @FencedWrite("invoice")
    int bill(long id, @FencingEpoch long epoch) {
        // expect: UnfencedAcknowledgement
        return jdbc.update("UPDATE invoice SET total = 1 WHERE EXISTS (SELECT 1 FROM jobs WHERE id = ? AND lease_epoch = ? FOR SHARE)", id, epoch);
    }
}
