import dev.fencing.annotations.*;
import jakarta.persistence.*;
import java.util.*;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.transaction.annotation.Transactional;

interface JobRepository extends JpaRepository<JobRow, Long> {

    @ClaimStatement
    @Modifying
    @Query("UPDATE JobRow j SET j.status = 'claimed', j.generation = j.generation + 1 WHERE j.id = ?1 AND j.status = 'new'")
    int take(long id);

    @Modifying
    @Query(nativeQuery = true, value = "UPDATE {h-schema}jobs SET status = 'done' WHERE id = ?1 AND lease_epoch = ?2")
    int finish(long id, @FencingEpoch long epoch);

    // expect: UnfencedAcknowledgement
    @Modifying
    @Query(nativeQuery = true, value = "UPDATE {h-schema}jobs SET status = 'done' WHERE id = ?1")
    int finishAny(long id);

    @NonJobWriter(tables = "jobs", reason = "a customer cancels a job")
    @Modifying
    @Query("UPDATE JobRow j SET j.status = 'cancelled', j.generation = j.generation + 1 WHERE j.id = ?1")
    int cancel(long id);

    // expect: UnfencedClaim
    @ClaimStatement
    Optional<JobRow> findFirstByStatus(String status);
}

class Claims {
    JobRepository jobs;

    @Transactional
    @ClaimStatement
    public Optional<JobRow> claim(long id) {
        return jobs.take(id) == 1 ? jobs.findById(id) : Optional.empty();
    }

    public boolean finish(JobRow job) {
        return jobs.finish(job.id, job.getGeneration()) == 1;
    }

    // expect: UnverifiableEpoch
    public boolean neverCalled(JobRow job) {
        return jobs.finish(job.id, job.generation) == 1;
    }

    // expect: EpochNotFromClaim
    public boolean otherColumn(JobRow job) {
        return jobs.finish(job.id, job.attempts) == 1;
    }
}
