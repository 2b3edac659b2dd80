package shop;

import dev.fencing.annotations.ClaimStatement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Claims {
    private static final Set<Job.Status> WAITING = Set.of(Job.Status.PENDING);

    @Autowired Jobs jobs;

    @ClaimStatement @Transactional
    public List<Claim> mapped() {
        return jobs.due().stream().map(Job::claim).toList();
    }

    @ClaimStatement @Transactional
    public List<Job> saved() {
        List<Job> due = jobs.due();
        if (due.isEmpty()) return due;
        due.forEach(Job::claim);
        return jobs.saveAll(due);
    }

    @ClaimStatement @Transactional
    public Optional<Claim> first() {
        return jobs.findTop5ByStatusInOrderByIdAsc(WAITING).stream().findFirst().map(Job::claim);
    }

    @ClaimStatement @Transactional
    public Optional<Claim> firstOfRunning() {
        // expect: UnfencedClaim
        return jobs.findTop5ByStatusInOrderByIdAsc(Set.of(Job.Status.RUNNING)).stream().findFirst().map(Job::claim);
    }

    @ClaimStatement @Transactional
    public List<Job> some() {
        List<Job> won = new ArrayList<>();
        for (Job job : jobs.due()) {
            if (job.note == null) { job.setStatus(Job.Status.FAILED); continue; }
            job.claim();
            won.add(job);
        }
        return won;
    }

    @ClaimStatement @Transactional
    public List<Job> someButReturnsAll() {
        List<Job> due = jobs.due();
        for (Job job : due) {
            if (job.note == null) continue;
            // expect: UnfencedClaim
            job.claim();
        }
        return due;
    }

    @ClaimStatement @Transactional
    public List<Job> oneButReturnsAll() {
        List<Job> due = jobs.due();
        for (Job job : due) {
            // expect: UnfencedClaim
            job.claim();
            break;
        }
        return due;
    }

    @ClaimStatement @Transactional
    public List<Job> filteredButReturnsAll() {
        List<Job> due = jobs.due();
        // expect: UnfencedClaim
        due.stream().filter(job -> job.note != null).forEach(Job::claim);
        return due;
    }

    @ClaimStatement @Transactional
    public List<Job> addsUnlocked() {
        List<Job> due = jobs.due();
        due.addAll(jobs.findAll());
        // expect: UnfencedClaim
        due.forEach(Job::claim);
        return due;
    }

    @ClaimStatement @Transactional
    public List<Claim> byKeys(List<Long> ids) {
        List<Claim> won = new ArrayList<>();
        for (long id : ids) {
            Job job = jobs.lock(id).orElseThrow();
            if (job.getStatus().waits()) won.add(job.claim());
        }
        return won;
    }

    @ClaimStatement @Transactional
    public List<Claim> byKeysAlsoLost(List<Long> ids) {
        List<Claim> won = new ArrayList<>();
        for (long id : ids) {
            Job job = jobs.lock(id).orElseThrow();
            // expect: UnfencedClaim
            if (job.getStatus().waits()) job.claim();
            won.add(new Claim(id, job.getAttempts()));
        }
        return won;
    }

    @ClaimStatement @Transactional
    public Optional<Claim> filtered(long id) {
        return jobs.lock(id).filter(job -> WAITING.contains(job.status)).map(Job::claim);
    }

    @ClaimStatement @Transactional
    public Claim switched(long id) {
        Job job = jobs.lock(id).orElseThrow();
        return switch (job.status) {
            case PENDING -> job.claim();
            default -> null;
        };
    }

    @ClaimStatement @Transactional
    public Claim switchedWrongly(long id) {
        Job job = jobs.lock(id).orElseThrow();
        return switch (job.status) {
            case DONE, FAILED -> null;
            // expect: UnfencedClaim
            default -> job.claim();
        };
    }

    @ClaimStatement @Transactional
    public long bare(long id) {
        Job job = jobs.lock(id).orElseThrow();
        if (job.status != Job.Status.PENDING) return 0;
        job.claim();
        return job.getAttempts();
    }

    @ClaimStatement @Transactional
    public long bareAlsoIfLost(long id) {
        Job job = jobs.lock(id).orElseThrow();
        // expect: UnfencedClaim
        if (job.status == Job.Status.PENDING) job.claim();
        return job.getAttempts();
    }

    @ClaimStatement @Transactional
    public Claim expired(long id) {
        Job job = jobs.lock(id).orElseThrow();
        if (job.status != Job.Status.RUNNING || job.leaseUntil.isAfter(Instant.now())) return null;
        return job.claim();
    }

    @ClaimStatement @Transactional
    public Claim notExpired(long id) {
        Job job = jobs.lock(id).orElseThrow();
        if (job.status != Job.Status.RUNNING || job.leaseUntil.isBefore(Instant.now())) return null;
        // expect: UnfencedClaim
        return job.claim();
    }

    @ClaimStatement @Transactional
    public List<Claim> oldEpochs() {
        // expect: UnfencedClaim
        return jobs.due().stream().map(Job::claimWithOldEpoch).toList();
    }
}
