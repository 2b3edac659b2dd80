import dev.fencing.annotations.*;
import org.springframework.jdbc.core.JdbcTemplate;

@ClaimTable(value = "jobs", keyColumns = "id")
class Jobs {
    record Job(long id, @FencingEpoch long epoch) {}

    record Unmarked(long id, long token, long version) {}

    JdbcTemplate jdbc;

    @ClaimStatement
    Job claim() {
        return jdbc.queryForObject(
                "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = 1 AND status = 'pending' RETURNING id, lease_epoch",
                (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch")));
    }

    Job find(long id) {
        return jdbc.queryForObject(
                "SELECT id, lease_epoch FROM jobs WHERE id = ?",
                (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch")), id);
    }

    public void renew(long id, @FencingEpoch long epoch) {
        if (jdbc.update("UPDATE jobs SET lease_expires_at = now() WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", id, epoch) == 0) {
            throw new IllegalStateException();
        }
    }

    public void complete(Job job) {
        if (jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", job.id(), job.epoch()) == 0) {
            throw new IllegalStateException();
        }
    }
}
