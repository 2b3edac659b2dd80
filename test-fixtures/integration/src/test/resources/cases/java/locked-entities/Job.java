package shop;

import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;

@Entity
@Table(name = "jobs")
class Job {
    enum Status {
        PENDING, RUNNING, DONE, FAILED;

        boolean waits() { return this == PENDING; }
    }

    @Id Long id;
    @Enumerated(EnumType.STRING) Status status;
    Instant leaseUntil;
    int attempts;
    String note;

    Long getId() { return id; }
    int getAttempts() { return attempts; }
    Status getStatus() { return status; }
    void setStatus(Status status) { this.status = status; }

    Claim claim() {
        status = Status.RUNNING;
        leaseUntil = Instant.now().plusSeconds(30);
        attempts = Math.incrementExact(attempts);
        return new Claim(id, attempts);
    }

    Claim claimWithOldEpoch() {
        status = Status.RUNNING;
        return new Claim(id, attempts++);
    }

    boolean isHeldBy(Claim claim) { return status == Status.RUNNING && attempts == claim.attempt(); }

    void complete(Claim claim) {
        if (isHeldBy(claim)) status = Status.DONE;
    }
}

record Claim(long id, @FencingEpoch int attempt) {}

interface Jobs extends JpaRepository<Job, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT j FROM Job j WHERE j.id = :id")
    Optional<Job> lock(long id);

    @Query(nativeQuery = true, value = "SELECT * FROM jobs WHERE status = 'PENDING' AND attempts < 5 FOR UPDATE SKIP LOCKED")
    List<Job> due();

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    List<Job> findTop5ByStatusInOrderByIdAsc(Set<Job.Status> statuses);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    List<Job> findByStatusAndLeaseUntilBefore(Job.Status status, Instant now);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    List<Job> findByStatusOrLeaseUntilBefore(Job.Status status, Instant now);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @org.springframework.data.jpa.repository.QueryHints(@jakarta.persistence.QueryHint(name = "org.hibernate.readOnly", value = "true"))
    Job readById(long id);
}
