// A proved worker, from which programs.txt makes unproved ones. Model-labelled.
import dev.fencing.annotations.*;
import jakarta.persistence.*;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.repository.CrudRepository;
import java.util.*;
import java.util.concurrent.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.*;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.*;

record Claim(long id, @FencingEpoch long epoch) {}

@Entity @Table(name = "jobs")
class Job {
    @Id Long id;
    String status;
    String note;
    long leaseEpoch;
    java.time.Instant leaseExpiresAt;
}

interface Jobs extends CrudRepository<Job, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Job> findFirstByStatus(String status);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Job> findLockedById(long id);
}

@Service
class Claims {
    @Autowired Jobs jobs;

    @ClaimStatement @Transactional
    public List<Claim> claim() {
        Job job = jobs.findFirstByStatus("ready").orElseThrow();
        job.status = "running";
        job.leaseEpoch++;
        job.leaseExpiresAt = java.time.Instant.now().plusSeconds(60);
        jobs.save(job);
        return List.of(new Claim(job.id, job.leaseEpoch));
    }
}

@Service
class Billing {
    @Autowired Jobs jobs;
    @Autowired JdbcTemplate jdbc;

    @Transactional // around the check
    public void bill(long id, @FencingEpoch long epoch) {
        // before the check
        Job job = jobs.findLockedById(id).orElseThrow();
        if (job.leaseEpoch != epoch || !"running".equals(job.status)) {
            return; // lost
        }
        job.status = "done";
        jobs.save(job);
        jdbc.update("INSERT INTO invoice (job_id) VALUES (?)", id);
    }
    // more of Billing
}

@Service
@ClaimTable(value = "jobs", keyColumns = "id", claimedStatuses = "running")
@FencedTable(value = "invoice", fence = Fence.TRANSACTION)
class Worker {
    @Autowired Claims claims;
    @Autowired Billing billing;
    @Autowired JdbcTemplate jdbc;

    @Scheduled(fixedDelay = 1000)
    public void poll() {
        for (Claim claim : claims.claim()) {
            billing.bill(claim.id(), claim.epoch());
        }
    }
    // more of Worker
}
