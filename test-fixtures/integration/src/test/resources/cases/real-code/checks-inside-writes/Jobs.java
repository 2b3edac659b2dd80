package billing;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.ClaimTable;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.springframework.jdbc.core.JdbcTemplate;

class Jobs {

    record Job(long id, @FencingEpoch long epoch) {}

    /** The naming strategy decides whether this is jobrun or job_run. */
    @Entity
    @Table(name = "JobRun")
    @ClaimTable(keyColumns = "id")
    static class Row {
        @Id long id;
    }

    JdbcTemplate jdbc;

    @ClaimStatement
    Job claim(long id) {
        return jdbc.queryForObject(
                "UPDATE job_run SET status = 'claimed', lease_epoch = lease_epoch + 1,"
                        + " lease_expires_at = clock_timestamp() + INTERVAL '30 seconds'"
                        + " WHERE id = ? AND status = 'pending' RETURNING id, lease_epoch",
                (row, number) -> new Job(row.getLong("id"), row.getLong("lease_epoch")),
                id);
    }

    @FencedWrite
    void store(Job job, long invoice) {
        if (jdbc.update(
                        "UPDATE invoice SET total = 1 WHERE job_id = ? AND EXISTS (SELECT 1 FROM job_run"
                                + " WHERE id = ? AND lease_epoch = ? AND status = 'claimed' FOR SHARE)",
                        invoice,
                        job.id(),
                        job.epoch())
                != 1) {
            throw new IllegalStateException();
        }
    }
}
