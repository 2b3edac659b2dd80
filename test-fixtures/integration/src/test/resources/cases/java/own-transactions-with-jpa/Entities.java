package shop;

import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.Table;
import java.util.Optional;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

@Entity
@Table(name = "jobs")
class JobRow {
    @Id long id;
    @Column(name = "lease_epoch") long leaseEpoch;
    String status;
}

@Entity
@Table(name = "invoice")
class Invoice {
    @Id long id;
    long total;

    void setTotal(long total) {
        this.total = total;
    }
}

interface Invoices extends JpaRepository<Invoice, Long> {}

interface JobRows extends JpaRepository<JobRow, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<JobRow> findByIdAndLeaseEpoch(long id, @FencingEpoch long epoch);

    Optional<JobRow> readByIdAndLeaseEpoch(long id, @FencingEpoch long epoch);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<JobRow> findByIdOrLeaseEpoch(long id, @FencingEpoch long epoch);

    @Lock(LockModeType.PESSIMISTIC_READ)
    @Query("SELECT j FROM JobRow j WHERE j.id = :id AND j.leaseEpoch = :epoch")
    JobRow lock(long id, @FencingEpoch long epoch);

    @Modifying
    @Query("UPDATE JobRow j SET j.status = 'done' WHERE j.id = ?1 AND j.leaseEpoch = ?2 AND j.status = 'claimed'")
    int finish(long id, @FencingEpoch long epoch);
}
