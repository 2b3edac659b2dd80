import dev.fencing.annotations.*;
import org.springframework.jdbc.core.JdbcTemplate;

@ClaimTable("jobs")
class Jobs {
    JdbcTemplate jdbc;

    @ClaimStatement
    long claim() {
        return jdbc.queryForObject("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1,"
                + " lease_expires_at = now() + INTERVAL '1 minute' WHERE status = 'pending' RETURNING lease_epoch", Long.class);
    }

    boolean complete(long id, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ?", id, epoch) == 1;
    }

    void reap() {
        jdbc.update("UPDATE jobs SET status = 'failed' WHERE lease_expires_at < now() AND status = 'claimed'");
    }

    @NonJobWriter(tables = "jobs", reason = "an operator")
    void cancel(long id) {
        jdbc.update("UPDATE jobs SET status = 'cancelled' WHERE id = ?", id);
    }
}
