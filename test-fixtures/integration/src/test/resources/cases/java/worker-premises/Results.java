package shop;

import jakarta.persistence.EntityManager;
import java.util.List;
import org.apache.ibatis.annotations.CacheNamespace;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@Transactional
class Results {
    static final String OWN = " WHERE id = #{id} AND lease_epoch = #{epoch} AND status = 'claimed'";

    @Mapper
    interface Statements {
        @Update("UPDATE jobs SET status = 'done'" + OWN)
        boolean finish(Job job);

        @Update("SELECT id FROM jobs" + OWN + " FOR UPDATE")
        int lockAsUpdate(Job job);

        @Select("UPDATE jobs SET status = 'done'" + OWN + " RETURNING id")
        Long finishAndReturn(Job job);
    }

    @Mapper
    @CacheNamespace
    interface Cached {
        @Select("UPDATE jobs SET status = 'done'" + OWN + " RETURNING id")
        Long finishAndReturn(Job job);
    }

    @Autowired Statements statements;
    @Autowired Cached cached;
    @Autowired Jobs jobs;
    @Autowired Mail mail;
    @Autowired JdbcTemplate jdbc;
    @Autowired EntityManager entities;

    // expect: FencedResultIgnored
    public void ofMapper(Job job) {
        statements.finish(job);
        mail.send(job.id());
    }

    public void lastOfMapper(Job job) {
        statements.finish(job);
    }

    // expect: UnfencedWrite
    public void minusOne(Job job) {
        if (statements.lockAsUpdate(job) != 0) jobs.bill(job.id());
    }

    // expect: UnfencedWrite
    public void fromCache(Job job) {
        if (cached.finishAndReturn(job) != null) jobs.bill(job.id());
    }

    public void fromDatabase(Job job) {
        if (statements.finishAndReturn(job) != null) jobs.bill(job.id());
    }

    // expect: FencedResultIgnored
    public void ofLock(Job job) {
        close(job);
        mail.send(job.id());
    }

    public void lastOfLock(Job job) {
        close(job);
    }

    public void testedLock(Job job) {
        if (close(job)) mail.send(job.id());
    }

    private boolean close(Job job) {
        if (!jobs.lock(job)) return false;
        jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ?", job.id());
        return true;
    }

    // expect: FencedResultIgnored
    public void ofReaper() {
        for (Job job : expired()) {
            jdbc.update("UPDATE jobs SET status = 'failed'" + Jobs.OWN, job.id(), job.epoch());
            mail.send(job.id());
        }
    }

    public void lastOfReaper() {
        for (Job job : expired()) {
            jdbc.update("UPDATE jobs SET status = 'failed'" + Jobs.OWN, job.id(), job.epoch());
        }
        mail.send(0);
    }

    private List<Job> expired() {
        return jdbc.query("SELECT id, lease_epoch FROM jobs WHERE status = 'claimed' AND lease_expires_at < now()",
                (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch"), 0));
    }

    // expect: FencedOutSwallowed
    public boolean followUpFirst(Job job) {
        entities.persist(new JobRow());
        return jobs.finish(job);
    }

    // expect: FencedOutSwallowed
    public void followUpAnyway(Job job) {
        if (!jobs.finish(job)) System.out.println("lost");
        jobs.enqueue(job.id());
    }

    public void followUpRolledBack(Job job) {
        jobs.enqueue(job.id());
        if (!jobs.finish(job)) throw new Lost();
    }

    public void followUpOfEachHeldJob(List<Job> batch) {
        for (Job job : batch) {
            if (jobs.finish(job)) jobs.enqueue(job.id());
        }
    }
}
