package example;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.annotations.NonJobWriter;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.transaction.annotation.Transactional;

enum Status { NEW, RUNNING, DONE, FAILED, CANCELLED, earlier }

@Entity
@Table(name = "jobs")
class Job {
    @Id Long id;
    @Enumerated(EnumType.STRING) Status status;
    @Enumerated(EnumType.STRING) Status earlier;
    Instant leaseExpiresAt;
    long leaseEpoch;
    int attempts;
}

@Entity
@Table(name = "steps")
class Step {
    @Id Long id;
    @Enumerated Status status;
    Instant leaseExpiresAt;
    long leaseEpoch;
}

interface Jobs extends JpaRepository<Job, Long> {

    @Modifying(flushAutomatically = true, clearAutomatically = true)
    @Query("UPDATE Job j SET j.status = RUNNING, j.leaseExpiresAt = :until, j.leaseEpoch = j.leaseEpoch + 1 WHERE j.id = :id AND j.status = NEW")
    int take(Long id, Instant until);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT j FROM Job j WHERE j.status = NEW")
    List<Job> lockDue();

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT j FROM Job j WHERE j.id = :id AND j.leaseEpoch = :epoch AND j.status = RUNNING")
    Optional<Job> held(Long id, @FencingEpoch long epoch);

    // expect: UnfencedAcknowledgement
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT j FROM Job j WHERE j.id = :id AND j.leaseEpoch = :epoch AND j.status <> DONE")
    Optional<Job> heldOrFailed(Long id, @FencingEpoch long epoch);

    @Modifying
    @Query("UPDATE Job j SET j.status = DONE WHERE j.id = :id AND j.leaseEpoch = :epoch AND RUNNING = j.status")
    int complete(Long id, @FencingEpoch long epoch);

    @Modifying
    @Query("UPDATE Job SET status = CASE WHEN attempts > 3 THEN FAILED ELSE NEW END WHERE status = RUNNING AND leaseExpiresAt < CURRENT_TIMESTAMP")
    int reap();

    @Modifying
    @Query("UPDATE Job j SET j.status = CANCELLED WHERE j.id = :id AND j.status IN (NEW, FAILED)")
    int withdraw(Long id);

    @NonJobWriter(tables = "jobs", reason = "An operator cancels a job")
    @Modifying
    @Query("UPDATE Job j SET j.status = CANCELLED, j.leaseEpoch = j.leaseEpoch + 1 WHERE j.id = :id AND j.status <> DONE")
    int cancel(Long id);

    @Modifying
    @Query("DELETE FROM Job j WHERE j.status NOT IN (NEW, RUNNING)")
    int purge();

    // expect: UnfencedAcknowledgement
    @Modifying
    @Query("UPDATE Job j SET j.status = NEW WHERE j.status IN (FAILED, RUNNING)")
    int retryRunning();

    // expect: UnfencedClaim
    @Modifying
    @Query("UPDATE Job j SET j.status = RUNNING WHERE j.id = :id AND j.status = NEW")
    int takeWithSameEpoch(Long id);

    // An attribute of that name may hold any status.
    // expect: UnfencedAcknowledgement
    @Modifying
    @Query("DELETE FROM Job j WHERE j.status = earlier")
    int purgeUnchanged();

    // expect: UnfencedAcknowledgement
    @Modifying
    @Query("DELETE FROM Job j WHERE j.earlier = DONE")
    int purgeByOtherAttribute();

    // In SQL, the name is that of a column.
    // expect: UnfencedAcknowledgement
    @Modifying
    @Query(value = "DELETE FROM jobs WHERE status = DONE", nativeQuery = true)
    int purgeNatively();
}

class Outbox {
    Jobs jobs;
    EntityManager entities;

    @ClaimStatement
    @Transactional
    public Optional<Job> claim(Long id) {
        return jobs.take(id, Instant.now().plusSeconds(30)) == 1 ? jobs.findById(id) : Optional.empty();
    }

    @ClaimStatement
    @Transactional
    public List<Job> claimDue() {
        List<Job> due = jobs.lockDue();
        for (Job job : due) {
            job.status = Status.RUNNING;
            job.leaseEpoch++;
            job.leaseExpiresAt = Instant.now().plusSeconds(30);
        }
        return due;
    }

    @Transactional
    public void complete(Long id, @FencingEpoch long epoch) {
        jobs.held(id, epoch).orElseThrow().status = Status.DONE;
    }

    // expect: none
    int purgeSteps() {
        return entities.createQuery("DELETE FROM Step s WHERE s.status = DONE").executeUpdate();
    }

    // expect: UnfencedAcknowledgement
    int purgeRunningSteps() {
        return entities.createQuery("DELETE FROM Step s WHERE s.status = RUNNING").executeUpdate();
    }
}
