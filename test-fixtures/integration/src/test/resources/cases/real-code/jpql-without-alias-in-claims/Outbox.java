package shop;

import dev.fencing.annotations.*;
import jakarta.persistence.*;
import java.time.Instant;
import java.util.*;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

enum Status { PENDING, RUNNING, DONE, FAILED }

@Entity
@Table(name = "jobs")
class Job {
    @Id @GeneratedValue Long id;
    @Enumerated(EnumType.STRING) Status status;
    Instant lockedAt;
    long leaseEpoch;

    Long getId() {
        return id;
    }
}

interface Jobs extends JpaRepository<Job, Long> {
    @Query(value = "SELECT * FROM jobs WHERE status = 'PENDING' LIMIT 10 FOR UPDATE SKIP LOCKED", nativeQuery = true)
    List<Job> due();

    @Modifying(clearAutomatically = true)
    @Query("UPDATE Job SET this.status = shop.Status.RUNNING, this.lockedAt = :now, this.leaseEpoch = this.leaseEpoch + 1"
            + " WHERE this.id = :id AND this.status = shop.Status.PENDING")
    int take(Long id, Instant now);

    @Modifying
    @Query("UPDATE Job SET this.lockedAt = :now WHERE this.id = :id AND this.leaseEpoch = :epoch AND this.status = shop.Status.RUNNING")
    int renew(Long id, @FencingEpoch long epoch, Instant now);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT this FROM Job WHERE this.id = :id")
    Optional<Job> load(Long id);
}

@Service
class Outbox {
    Jobs jobs;

    @ClaimStatement
    @Transactional
    public List<Job> claim() {
        List<Job> claimed = new ArrayList<>();
        for (Job job : jobs.due()) {
            if (jobs.take(job.id, Instant.now()) == 1) {
                claimed.add(jobs.findById(job.id).orElseThrow());
            }
        }
        return claimed;
    }

    // expect: FencedResultIgnored
    @Transactional
    public void renew(Long id, @FencingEpoch long epoch) {
        jobs.renew(id, epoch, Instant.now());
    }

    @Transactional
    public void complete(Long id, @FencingEpoch long epoch) {
        Job job = jobs.load(id).orElseThrow();
        if (job.leaseEpoch != epoch || job.status != Status.RUNNING) {
            return;
        }
        job.status = Status.DONE;
    }
}

@Service
class Worker {
    Outbox outbox;

    @Scheduled(fixedDelay = 1000)
    public void poll() {
        for (Job job : outbox.claim()) {
            outbox.complete(job.id, job.leaseEpoch);
        }
    }
}
