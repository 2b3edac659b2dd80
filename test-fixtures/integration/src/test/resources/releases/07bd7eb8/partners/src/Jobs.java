package shop;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.annotations.NonJobWriter;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

enum Status { pending, claimed, done, cancelled }

@Entity
@Table(name = "jobs")
class Job {
    @Id Long id;
    @Enumerated(EnumType.STRING) Status status;
    long leaseEpoch;
    Instant leaseExpiresAt;
}

interface Jobs extends JpaRepository<Job, Long> {
    @ClaimStatement
    @Modifying
    @Query("UPDATE Job j SET j.status = shop.Status.claimed, j.leaseEpoch = j.leaseEpoch + 1 WHERE j.id = :id AND j.status = shop.Status.pending")
    int claim(long id);

    @Modifying
    @Query("UPDATE Job j SET j.status = done WHERE j.id = :id AND j.leaseEpoch = :epoch")
    int complete(long id, @FencingEpoch long epoch);

    @NonJobWriter(tables = "jobs", reason = "an operator")
    @Modifying
    @Query("UPDATE Job j SET j.status = shop.Status.cancelled WHERE j.id = :id AND j.status = shop.Status.claimed")
    int cancel(long id);
}
