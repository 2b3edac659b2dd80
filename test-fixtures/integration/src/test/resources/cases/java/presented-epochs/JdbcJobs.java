import dev.fencing.annotations.*;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.*;

class JdbcJobs implements Jobs {
    private static final RowMapper<Job> ROWS = JdbcJobs::read;
    static final String CLAIM = "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending'";
    JdbcTemplate jdbc;

    @ClaimStatement
    public List<Job> claim() {
        return jdbc.query(CLAIM + " RETURNING *", (row, n) -> read(row, n));
    }

    public Optional<Job> find(long id) {
        return jdbc.query("SELECT * FROM jobs WHERE id = ?", JdbcJobs::read, id).stream().findFirst();
    }

    public List<Job> all() {
        return jdbc.query("SELECT * FROM jobs", ROWS);
    }

    public void add(Job job) {
        jdbc.update("INSERT INTO jobs (id, status, lease_epoch) VALUES (?, 'pending', ?)", job.id(), job.epoch());
    }

    // expect: UnfencedClaim
    void addAt(long id, long epoch) {
        jdbc.update("INSERT INTO jobs (id, status, lease_epoch) VALUES (?, 'pending', ?)", id, epoch);
    }

    public boolean finish(Job job) {
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ?", job.id(), job.epoch()) == 1;
    }

    public int finishAll(List<Job> jobs) {
        int done = 0;
        for (Job job : jobs) {
            done += finish(job) ? 1 : 0;
        }
        return done;
    }

    /** A reaper may compare what it has read, because the lease has ended. */
    void reap() {
        for (Job job : all()) {
            jdbc.update("UPDATE jobs SET status = 'pending' WHERE id = ? AND lease_epoch = ? AND lease_expires_at < now()", job.id(), job.epoch());
        }
    }

    @ClaimStatement
    Integer claimNumber(long id) {
        return jdbc.queryForObject(CLAIM + " AND id = ? RETURNING lease_epoch", Integer.class, id);
    }

    @ClaimStatement
    int claimCount(long id) {
        return jdbc.update(CLAIM + " AND id = ?", id);
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    Job claimByClock(long id) {
        return jdbc.update(CLAIM + " AND id = ?", id) == 1 ? of(id, (int) System.nanoTime()) : null;
    }

    static Job of(long id, int epoch) {
        return new Job(id, "", epoch);
    }

    private static Job read(ResultSet row, int n) throws SQLException {
        return new Job(row.getLong("id"), row.getString("title"), row.getInt("lease_epoch"));
    }
}
