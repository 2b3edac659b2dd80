package example;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.annotations.NonJobWriter;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.query.Param;
import org.springframework.transaction.annotation.Transactional;

@Entity
@Table(name = "jobs")
class Job {
    @Id Long id;
    @Enumerated(EnumType.STRING) Status status;
    Instant leaseExpiresAt;
    Instant finishedAt;
    long leaseEpoch;
}

@Entity
@Table(name = "tasks")
class Task {
    @Id Long id;
    @Enumerated(EnumType.STRING) Status status;
    long leaseEpoch;
}

interface TaskRepository extends JpaRepository<Task, Long> {

    // The row is deleted by its key alone, after the epoch was compared.
    // expect: UnfencedAcknowledgement
    long deleteByIdAndLeaseEpoch(Long id, @FencingEpoch long epoch);

    // Hibernate binds the ordinal, and on MySQL every name equals 0.
    // expect: UnfencedAcknowledgement
    @Modifying
    @Query(value = "DELETE FROM tasks WHERE status = :status", nativeQuery = true)
    int purgeNatively(Status status);

    // expect: UnfencedAcknowledgement
    @Modifying
    @Query("DELETE FROM Task t WHERE t.status IN :statuses")
    int purgeWithRunning(List<Status> statuses);

    // expect: UnfencedAcknowledgement
    @Modifying
    @Query("DELETE FROM Task t WHERE t.status NOT IN :statuses")
    int purgeOthers(List<Status> statuses);

    // expect: UnfencedAcknowledgement
    @Modifying
    @Query("DELETE FROM Task t WHERE t.status IN :statuses")
    int purgeChangedSet(Set<Status> statuses);

    // expect: UnfencedAcknowledgement
    @Modifying
    @Query("DELETE FROM Task t WHERE t.status = :status")
    int purgeUncalled(Status status);
}

interface Jobs extends JpaRepository<Job, Long> {

    @Modifying(flushAutomatically = true, clearAutomatically = true)
    @Query("UPDATE Job j SET j.status = :to, j.leaseExpiresAt = :until, j.leaseEpoch = j.leaseEpoch + 1 WHERE j.id = :id AND j.status IN :from")
    int take(Long id, Collection<Status> from, Status to, Instant until);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Job> findByIdAndLeaseEpochAndStatus(Long id, @FencingEpoch long epoch, Status status);

    @Modifying
    @Query("UPDATE Job j SET j.status = ?4 WHERE j.id = ?1 AND j.leaseEpoch = ?2 AND j.status = ?3")
    int finish(Long id, @FencingEpoch long epoch, Status held, Status outcome);

    @Modifying
    @Query("UPDATE Job j SET j.status = :free WHERE j.status = :held AND j.leaseExpiresAt < CURRENT_TIMESTAMP")
    int reap(@Param("held") Status from, @Param("free") Status to);

    // Each statement of the holder is given the held status, and so notices this.
    @NonJobWriter(tables = "jobs", reason = "An operator cancels a job")
    @Modifying
    @Query("UPDATE Job j SET j.status = :to WHERE j.id = :id AND j.status <> :unless")
    int cancel(Long id, Status to, Status unless);

    @Modifying
    @Query(value = "UPDATE jobs SET status = :#{#to.name()} WHERE status = :from", nativeQuery = true)
    int retry(String from, Status to);

    @Modifying
    @Query("DELETE FROM Job j WHERE j.status IN (:statuses)")
    int purge(Status... statuses);

    long deleteByStatusInAndFinishedAtBefore(Set<Status> statuses, Instant before);

    // A worker may claim a job after Spring Data has selected it.
    // expect: UnfencedAcknowledgement
    long deleteByStatus(Status status);

    // So it may after a retry.
    // expect: UnfencedAcknowledgement
    long removeByStatus(Status status);

    // expect: UnfencedAcknowledgement
    long deleteByStatusNot(Status status);
}

class Outbox {
    private static final Set<Status> ENDED = Set.of(Status.DONE, Status.CANCELLED);

    Jobs jobs;
    TaskRepository tasks;

    @ClaimStatement
    @Transactional
    public Optional<Job> claim(Long id) {
        return jobs.take(id, EnumSet.of(Status.PENDING), Status.RUNNING, Instant.now().plusSeconds(30)) == 1 ? jobs.findById(id) : Optional.empty();
    }

    @Transactional
    public void complete(Long id, @FencingEpoch long epoch) {
        jobs.findByIdAndLeaseEpochAndStatus(id, epoch, Status.RUNNING).orElseThrow().status = Status.DONE;
    }

    public boolean finish(Long id, @FencingEpoch long epoch, boolean hasWorked) {
        return jobs.finish(id, epoch, Status.RUNNING, hasWorked ? Status.DONE : Status.FAILED) == 1;
    }

    public void cancel(Long id) {
        jobs.cancel(id, Status.CANCELLED, Status.DONE);
    }

    public void tidy(Instant before) {
        jobs.reap(Status.RUNNING, Status.PENDING);
        jobs.retry(Status.FAILED.name(), Status.PENDING);
        jobs.purge(Status.PENDING, Status.FAILED);
        jobs.deleteByStatusInAndFinishedAtBefore(ENDED, before);
    }

    public void tidyWrongly() {
        jobs.deleteByStatus(Status.PENDING);
        jobs.removeByStatus(Status.FAILED);
        jobs.deleteByStatusNot(Status.RUNNING);
        tasks.purgeNatively(Status.PENDING);
        tasks.purgeWithRunning(List.of(Status.DONE, Status.RUNNING));
        tasks.purgeOthers(List.of(Status.DONE, Status.FAILED));
        Set<Status> statuses = EnumSet.of(Status.DONE);
        statuses.add(Status.RUNNING);
        tasks.purgeChangedSet(statuses);
    }
}
