package shop;

import jakarta.persistence.*;
import java.time.Instant;
import java.util.*;
import org.springframework.data.jpa.repository.*;
import org.springframework.data.jpa.repository.Query;

public interface Jobs extends JpaRepository<Job, Long> {
    @Query(nativeQuery = true, value = "SELECT * FROM outbox_job WHERE status = 'PENDING' LIMIT 10 FOR UPDATE SKIP LOCKED")
    List<Job> lockDue();

    @Modifying
    @Query("UPDATE Job j SET j.status = shop.Job.Status.FAILED WHERE j.id = :id")
    int markFailed(long id);

    @Modifying
    @Query(nativeQuery = true, value = "UPDATE outbox_job SET status = 'PENDING' WHERE status = 'RUNNING' AND locked_at < :cutoff")
    int releaseStuck(Instant cutoff);
}
