package shop;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

@Service
class OtherJobs {
    static final ThreadLocal<Job> RUNNING = new ThreadLocal<>();

    @Autowired Jobs jobs;
    @Autowired JdbcTemplate jdbc;
    @Autowired JdbcClient client;
    @Autowired TransactionTemplate transaction;
    @Autowired EntityManager entities;

    // expect: UnfencedWrite
    @Transactional
    @Scheduled(fixedDelay = 1)
    public void seenBefore() {
        long seen = jobs.waiting().get(0);
        jobs.next();
        jobs.bill(seen);
    }

    @Transactional
    @Scheduled(fixedDelay = 1)
    public void eachWon() {
        for (long id : jobs.waiting()) {
            if (jobs.take(id) == 1) jobs.bill(id);
        }
    }

    @ClaimStatement
    int takeAll(List<Long> ids) {
        return client.sql(Jobs.TAKE + " WHERE id IN (:ids) AND status = 'pending'").param("ids", ids).update();
    }

    // expect: UnfencedWrite
    @Transactional
    @Scheduled(fixedDelay = 1)
    public void someWon() {
        List<Long> ids = List.of(1L, 2L);
        if (takeAll(ids) > 0) ids.forEach(jobs::bill);
    }

    // expect: EpochNotFromClaim
    @Scheduled(fixedDelay = 1)
    public void rolledBack() {
        AtomicReference<Job> taken = new AtomicReference<>();
        try {
            transaction.executeWithoutResult(status -> {
                Job job = jobs.next();
                taken.set(job);
                jobs.bill(job.id());
            });
        } catch (RuntimeException e) {
            if (!jobs.finish(taken.get())) throw e;
        }
    }

    @Scheduled(fixedDelay = 1)
    public void onlyCommittedClaimsAreUsed() {
        List<Job> taken = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            try {
                taken.add(transaction.execute(status -> {
                    Job job = jobs.next();
                    jobs.enqueue(job.id());
                    return job;
                }));
            } catch (RuntimeException e) {
                System.out.println(e);
            }
        }
        for (Job job : taken) {
            if (!jobs.finish(job)) throw new Lost();
        }
    }

    @Scheduled(fixedDelay = 1)
    public void ofParent() {
        Job job = jobs.next();
        close(job.parent(), job.epoch());
    }

    // expect: UnfencedAcknowledgement
    void close(long id, @FencingEpoch long epoch) {
        transaction.executeWithoutResult(status -> {
            jdbc.queryForObject("SELECT id FROM jobs" + Jobs.OWN + " FOR UPDATE", Long.class, id, epoch);
            jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ?", id);
        });
    }

    // expect: UnfencedAcknowledgement
    @Transactional
    public void addedToLockedRows(Job job) {
        List<JobRow> held = entities.createQuery("SELECT j FROM JobRow j WHERE j.id = ?1 AND j.leaseEpoch = ?2 AND j.status = 'claimed'", JobRow.class)
                .setParameter(1, job.id()).setParameter(2, job.epoch()).setLockMode(LockModeType.PESSIMISTIC_WRITE).getResultList();
        if (held.isEmpty()) return;
        held.add(entities.find(JobRow.class, job.parent()));
        for (JobRow row : held) row.status = "done";
    }

    // expect: UnfencedWrite
    @Transactional
    public void constantKey(Job job) {
        jdbc.queryForObject("SELECT id FROM jobs WHERE id = 7 AND lease_epoch = ? AND status = 'claimed' FOR UPDATE", Long.class, job.epoch());
        jobs.bill(job.id());
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1)
    public void ofThread() {
        billUnderRunningJob(jobs.next().id());
    }
    void billUnderRunningJob(long id) {
        transaction.executeWithoutResult(status -> {
            if (jobs.lock(RUNNING.get())) jobs.bill(id);
        });
    }

    // expect: UnfencedWrite
    @FencedWrite("invoice")
    public int throughHelper(Job checked, Job billed) {
        return run("DELETE FROM invoice WHERE id = ? AND EXISTS (SELECT 1 FROM jobs" + Jobs.OWN + " FOR SHARE)", billed.id(), checked.id(), checked.epoch());
    }

    private int run(String sql, Object... values) {
        return jdbc.update(sql, values);
    }
}
