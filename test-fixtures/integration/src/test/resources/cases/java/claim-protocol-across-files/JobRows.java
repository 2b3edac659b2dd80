import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.Table;
import java.util.Optional;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

@Entity
@Table(name = "jobs")
class JobRow {
    @Id long id;
    long leaseEpoch;
    String status;
}

interface JobRows extends Repository<JobRow, Long> {

    // expect: UnfencedAcknowledgement
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<JobRow> findByIdAndLeaseEpoch(long id, @FencingEpoch long epoch);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT j FROM JobRow j WHERE j.id = ?1 AND j.leaseEpoch = ?2 AND j.status = 'claimed'")
    Optional<JobRow> lock(long id, @FencingEpoch long epoch);

    // expect: UnfencedAcknowledgement
    @Modifying
    @Query("UPDATE JobRow j SET j.status = 'done' WHERE j.id = ?1 AND j.leaseEpoch = ?2")
    int complete(long id, @FencingEpoch long epoch);
}
