import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.NonJobWriter;
import org.springframework.jdbc.core.JdbcTemplate;

class Others {
    record Seen(long id, long epoch) {}

    JdbcTemplate jdbc;

    void reap(boolean again) {
        jdbc.update("UPDATE jobs SET status = ?, closed_at = now() WHERE status = 'claimed' AND lease_expires_at < now()", again ? "pending" : "failed");

        // expect: RevivedJob
        jdbc.update("UPDATE mails SET status = 'pending' WHERE lease_expires_at < now()");
    }

    @ClaimStatement
    int takeOver(boolean again) {
        // expect: UnfencedClaim
        return jdbc.update("UPDATE jobs SET status = ? WHERE status = 'claimed' AND lease_expires_at < now()", again ? "claimed" : "pending");
    }

    void reapSeen() {
        String expired = "SELECT id, lease_epoch FROM mails WHERE status = 'claimed' AND lease_expires_at < now()";
        for (Seen seen : jdbc.query(expired, (row, number) -> new Seen(row.getLong(1), row.getLong(2)))) {
            // expect: EpochNotFromClaim
            jdbc.update("UPDATE mails SET status = 'pending' WHERE id = ? AND lease_epoch = ?", seen.id(), seen.epoch());

            // expect: EpochNotFromClaim
            jdbc.update("UPDATE mails SET status = 'pending' WHERE id = ? AND status = 'claimed' AND lease_epoch = ?", 7, seen.epoch());

            jdbc.update("UPDATE mails SET status = 'pending' WHERE id = ? AND status = 'claimed' AND lease_epoch = ?", seen.id(), seen.epoch());
        }
    }

    void reapRunning() {
        String held = "SELECT id, lease_epoch FROM mails WHERE status = 'claimed'";
        for (Seen seen : jdbc.query(held, (row, number) -> new Seen(row.getLong(1), row.getLong(2)))) {
            // expect: EpochNotFromClaim
            jdbc.update("UPDATE mails SET status = 'pending' WHERE id = ? AND status = 'claimed' AND lease_epoch = ?", seen.id(), seen.epoch());
        }
    }

    @NonJobWriter(tables = {"jobs", "tasks", "mails"}, reason = "a user cancels")
    void cancel(long id) {
        jdbc.update("UPDATE tasks SET status = 'cancelled' WHERE id = ?", id);
        jdbc.update("UPDATE mails SET status = CASE WHEN status = 'pending' THEN 'failed' ELSE status END, stop = TRUE WHERE id = ?", id);

        // expect: UnfencedAcknowledgement
        jdbc.update("UPDATE jobs SET status = 'cancelled' WHERE id = ?", id);

        // expect: UnfencedAcknowledgement
        jdbc.update("UPDATE mails SET status = 'cancelled' WHERE id = ?", id);
    }
}
