package example;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Param;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.springframework.jdbc.core.JdbcTemplate;

record Job(long id, @FencingEpoch long epoch) {}

record Seen(long id, long leaseEpoch) {}

class Row {
    private long id;
    private long leaseEpoch;

    long getId() {
        return id;
    }

    long getLeaseEpoch() {
        return leaseEpoch;
    }

    void setLeaseEpoch(long leaseEpoch) {
        this.leaseEpoch = leaseEpoch;
    }
}

class Jobs {
    static final String FREE = "UPDATE jobs SET status = 'pending' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'";

    JdbcTemplate jdbc;

    @ClaimStatement
    public List<Job> claim(long id) {
        return jdbc.query(
                "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1, lease_expires_at = now() + INTERVAL '1 minute'"
                        + " WHERE id = ? AND status = 'pending' RETURNING lease_epoch",
                (row, number) -> new Job(id, row.getLong("lease_epoch")),
                id);
    }

    public List<Job> expired() {
        return jdbc.query(
                "SELECT id, lease_epoch FROM jobs WHERE status = 'claimed' AND lease_expires_at < now()",
                (row, number) -> new Job(row.getLong("id"), row.getLong("lease_epoch")));
    }

    public List<Job> running() {
        return jdbc.query(
                "SELECT id, lease_epoch FROM jobs WHERE status = 'claimed'",
                (row, number) -> new Job(row.getLong("id"), row.getLong("lease_epoch")));
    }

    public boolean release(Job job) {
        return jdbc.update(FREE, job.id(), job.epoch()) == 1;
    }

    public boolean releaseByValues(long id, @FencingEpoch long epoch) {
        return jdbc.update(FREE, id, epoch) == 1;
    }

    public void releaseAll(List<Job> jobs) {
        for (Job job : jobs) {
            jdbc.update(FREE, job.id(), job.epoch());
        }
    }

    public void releaseSilently(Job job) {
        jdbc.update(FREE, job.id(), job.epoch());
    }

    public boolean releaseRunning(Job job) {
        return jdbc.update(FREE, job.id(), job.epoch()) == 1;
    }

    public boolean releaseOther(long id, @FencingEpoch long epoch) {
        return jdbc.update(FREE, id, epoch) == 1;
    }

    public boolean releaseFinished(Job job) {
        return jdbc.update("UPDATE jobs SET status = 'pending' WHERE id = ? AND lease_epoch = ?", job.id(), job.epoch()) == 1;
    }

    public boolean renew(Job job) {
        return jdbc.update("UPDATE jobs SET lease_expires_at = now() + INTERVAL '1 minute' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", job.id(), job.epoch()) == 1;
    }

    public boolean touch(Job job) {
        return jdbc.update("UPDATE jobs SET note = 'seen' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", job.id(), job.epoch()) == 1;
    }

    public boolean releaseAndRenew(Job job) {
        return jdbc.update(FREE, job.id(), job.epoch()) == 1
                || jdbc.update("UPDATE jobs SET lease_expires_at = now() + INTERVAL '1 minute' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", job.id(), job.epoch()) == 1;
    }
}

@Mapper
interface JobMapper {

    @Select("SELECT id, lease_epoch FROM jobs WHERE status = 'claimed' AND lease_expires_at < now()")
    List<Seen> expired();

    @Select("SELECT id, lease_epoch FROM jobs WHERE status = 'claimed' AND lease_expires_at < now()")
    List<Row> expiredRows();

    @Select("SELECT lease_epoch FROM jobs WHERE id = #{id}")
    long epochOf(long id);

    @Update("UPDATE jobs SET status = 'pending' WHERE id = #{row.id} AND lease_epoch = #{row.leaseEpoch} AND status = 'claimed'")
    int freeBean(@Param("row") Row row);

    // expect: EpochNotFromClaim
    @Update("UPDATE jobs SET status = 'pending' WHERE id = #{id} AND lease_epoch = #{epoch} AND status = 'claimed'")
    int freeChanged(@Param("id") long id, @Param("epoch") long epoch);

    @Update("UPDATE jobs SET status = 'pending' WHERE id = #{id} AND lease_epoch = #{epoch} AND status = 'claimed'")
    int free(@Param("id") long id, @Param("epoch") long epoch);

    @Update("UPDATE jobs SET status = 'pending' WHERE id = #{id} AND lease_epoch = #{epoch} AND status = 'claimed'")
    int freeMarked(@Param("id") long id, @Param("epoch") @FencingEpoch long epoch);

    @Update("UPDATE jobs SET status = 'pending' WHERE id = #{id} AND lease_epoch = #{leaseEpoch} AND status = 'claimed'")
    int freeRow(Seen seen);

    @Update("UPDATE jobs SET status = 'pending' WHERE id = #{id} AND lease_epoch = #{epoch} AND status = 'claimed'")
    int freeNext(@Param("id") long id, @Param("epoch") @FencingEpoch long epoch);
}
