package shop;

import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

enum Status { NEW, RUNNING, FAILED }

@Entity
@Table(name = "steps")
class Step {
    @Id Long id;
    @Enumerated(EnumType.STRING) Status status;
    long leaseEpoch;
    Instant leaseExpiresAt;
}

interface Steps extends JpaRepository<Step, Long> {
    @Modifying
    @Query("UPDATE Step s SET s.status = NEW WHERE s.status IN (FAILED, RUNNING)")
    int retry();

    @Modifying
    @Query("DELETE FROM Step s WHERE s.status = RUNNING AND s.status <> shop.Status.NEW")
    int purge();
}
