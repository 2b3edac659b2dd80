package shop;

import dev.fencing.annotations.NonJobWriter;
import jakarta.persistence.EntityManager;
import java.time.Instant;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Others {
    @Autowired Jobs jobs;
    @Autowired Holders holders;
    @Autowired Others proxy;
    @Autowired EntityManager entities;

    @Scheduled(fixedDelay = 1000)
    public void reloads() {
        Job job = jobs.findById(1L).orElseThrow();
        // expect: EpochNotFromClaim
        holders.inEntity(new Claim(job.getId(), job.getAttempts()));
    }

    @Transactional
    public void loads(Claim claim) {
        jobs.findById(claim.id());
        holders.loadedByCaller(claim);
    }

    @Transactional
    public void clears(Claim claim) {
        holders.clearedByCaller(claim);
        entities.clear();
    }

    @Transactional
    public void reaps() {
        for (Job job : jobs.findByStatusAndLeaseUntilBefore(Job.Status.RUNNING, Instant.now())) {
            job.setStatus(job.attempts < 3 ? Job.Status.PENDING : Job.Status.FAILED);
        }
    }

    @Transactional
    public void reapsTooMany() {
        for (Job job : jobs.findByStatusOrLeaseUntilBefore(Job.Status.RUNNING, Instant.now())) {
            // expect: UnfencedAcknowledgement
            job.setStatus(Job.Status.PENDING);
        }
    }

    @Transactional
    public void cancelsAsWorker(Claim claim) {
        // expect: UnfencedAcknowledgement
        proxy.cancels(claim.id());
    }

    @NonJobWriter(tables = "jobs", reason = "An operator") @Transactional
    public void cancels(long id) {
        Job job = jobs.lock(id).orElseThrow();
        job.status = Job.Status.FAILED;
        job.attempts += 1;
    }

    @NonJobWriter(tables = "jobs", reason = "An operator") @Transactional
    public void retries(long id) {
        Job job = jobs.lock(id).orElseThrow();
        // expect: UnfencedAcknowledgement
        job.attempts = 0;
    }

    public void rollsBackNoClaim(org.springframework.transaction.support.TransactionTemplate tx, Claims claims) {
        Claim claim = tx.execute(status -> {
            Claim won = claims.switched(1);
            if (won == null) status.setRollbackOnly();
            return won;
        });
        if (claim != null) holders.plain(claim);
    }
}
