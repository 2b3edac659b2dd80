package shop;

import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Holders {
    record Seen(String status, int epoch) {}

    @Autowired Jobs jobs;
    @Autowired JdbcTemplate jdbc;
    @Autowired EntityManager entities;

    @Transactional
    public void plain(Claim claim) {
        String.valueOf(new Object() {});
        Job job = jobs.lock(claim.id()).orElseThrow();
        if (!job.isHeldBy(claim)) return;
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id());
        job.setStatus(Job.Status.DONE);
        jobs.save(job);
    }

    @Transactional
    public void inEntity(Claim claim) {
        Job job = jobs.lock(claim.id()).orElseThrow();
        job.complete(claim);
    }

    @Transactional
    public void inEntityThenBills(Claim claim) {
        Job job = jobs.lock(claim.id()).orElseThrow();
        job.complete(claim);
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id());
    }

    @Transactional
    public void asFlag(Claim claim) {
        if (!jobs.lock(claim.id()).map(job -> job.isHeldBy(claim)).orElse(false)) return;
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id());
    }

    @Transactional
    public void alsoIfGone(Claim claim) {
        if (!jobs.lock(claim.id()).map(job -> job.isHeldBy(claim)).orElse(true)) return;
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id());
    }

    @Transactional
    public void found(Claim claim) {
        Job job = entities.find(Job.class, claim.id(), LockModeType.PESSIMISTIC_WRITE);
        if (job == null || !job.isHeldBy(claim)) return;
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id());
        entities.remove(job);
    }

    @Transactional
    public void eitherTest(Claim claim) {
        Job job = jobs.lock(claim.id()).orElseThrow();
        if (job.status != Job.Status.RUNNING && job.attempts != claim.attempt()) return;
        // expect: UnfencedAcknowledgement
        job.setStatus(Job.Status.DONE);
    }

    @Transactional
    public void atLeast(Claim claim) {
        Job job = jobs.lock(claim.id()).orElseThrow();
        if (job.status != Job.Status.RUNNING || job.attempts < claim.attempt()) return;
        // expect: UnfencedAcknowledgement
        job.setStatus(Job.Status.DONE);
    }

    @Transactional
    public void withItself(Claim claim) {
        Job job = jobs.lock(claim.id()).orElseThrow();
        if (!job.isHeldBy(new Claim(job.getId(), job.getAttempts()))) return;
        // expect: UnfencedAcknowledgement
        job.setStatus(Job.Status.DONE);
    }

    @Transactional
    public void otherJob(Claim claim, Claim other) {
        Job job = jobs.lock(claim.id()).orElseThrow();
        if (!job.isHeldBy(other)) return;
        // expect: UnfencedAcknowledgement
        job.setStatus(Job.Status.DONE);
    }

    @Transactional
    public void billsOtherJob(Claim claim, Claim other) {
        if (!jobs.lock(other.id()).orElseThrow().isHeldBy(other)) return;
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id());
    }

    @Transactional
    public void billsBetweenTests(Claim claim) {
        Job job = jobs.lock(claim.id()).orElseThrow();
        if (job.attempts != claim.attempt()) return;
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id());
        if (job.status == Job.Status.RUNNING) job.setStatus(Job.Status.DONE);
    }

    @Transactional
    public void ignoresGivenUpJob(Claim claim) {
        Job job = jobs.lock(claim.id()).orElseThrow();
        // expect: UnfencedAcknowledgement
        if (job.attempts != claim.attempt()) return;
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id());
    }

    @Transactional
    public void fallback(Claim claim, Job copy) {
        Job job = jobs.lock(claim.id()).orElse(copy);
        if (!job.isHeldBy(claim)) return;
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id());
    }

    @Transactional
    public void loadedByCaller(Claim claim) {
        Job job = jobs.lock(claim.id()).orElseThrow();
        // expect: UnfencedAcknowledgement
        job.complete(claim);
    }

    @Transactional
    public void clearedByCaller(Claim claim) {
        Job job = jobs.lock(claim.id()).orElseThrow();
        // expect: UnfencedAcknowledgement
        job.complete(claim);
    }

    @Transactional
    public void clearedFirst(Claim claim) {
        jobs.findById(claim.id());
        entities.clear();
        Job job = jobs.lock(claim.id()).orElseThrow();
        job.complete(claim);
    }

    @Transactional
    public void mapped(Claim claim) {
        Seen seen = jdbc.queryForObject("SELECT status, attempts FROM jobs WHERE id = ? FOR UPDATE",
                (row, n) -> new Seen(row.getString(1), row.getInt("attempts")), claim.id());
        if (seen.epoch() != claim.attempt() || !seen.status().equals("RUNNING")) return;
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id());
    }

    @Transactional
    public void mappedFromOtherColumn(Claim claim) {
        Seen seen = jdbc.queryForObject("SELECT status, priority AS attempts FROM jobs WHERE id = ? FOR UPDATE",
                (row, n) -> new Seen(row.getString(1), row.getInt("attempts")), claim.id());
        if (seen.epoch() != claim.attempt() || !seen.status().equals("RUNNING")) return;
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id());
    }

    @Transactional
    public void statusAsText(Claim claim) {
        Job job = jobs.lock(claim.id()).orElseThrow();
        if (!"RUNNING".equals(job.status) || job.attempts != claim.attempt()) return;
        // expect: UnfencedAcknowledgement
        job.setStatus(Job.Status.DONE);
    }

    @Transactional
    public void readOnlyEntity(Claim claim) {
        // expect: UnfencedAcknowledgement
        jobs.readById(claim.id()).complete(claim);
    }

    @Transactional
    public boolean onlyAsks(Claim claim) {
        return jobs.lock(claim.id()).orElseThrow().getAttempts() == claim.attempt();
    }

    @Transactional
    public void checksInSqlToo(Claim claim) {
        if (jdbc.queryForObject("SELECT attempts FROM jobs WHERE id = ? FOR UPDATE", Integer.class, claim.id()) != claim.attempt()) return;
        if (jdbc.update("UPDATE jobs SET status = 'DONE' WHERE id = ? AND attempts = ? AND status = 'RUNNING'", claim.id(), claim.attempt()) == 0) return;
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", claim.id());
    }
}
