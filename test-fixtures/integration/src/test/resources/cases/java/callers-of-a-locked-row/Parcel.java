package shop;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Optional;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

@Entity
@Table(name = "parcel")
class Parcel {
    @Id Long id;
    String status;
    long epoch;
    @Column(name = "lease_until") Instant leaseUntil;
}

record Claim(Long id, @FencingEpoch long epoch) {}

interface Parcels extends JpaRepository<Parcel, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT p FROM Parcel p WHERE p.id = :id")
    Optional<Parcel> lock(Long id);

    @Modifying
    @Query("UPDATE Parcel p SET p.status = 'FAILED' WHERE p.status = 'PACKING' AND p.leaseUntil < CURRENT_TIMESTAMP")
    int giveUp();

    @ClaimStatement
    @Query(nativeQuery = true, value = "UPDATE parcel SET status = 'PACKING', epoch = epoch + 1, lease_until = now() + interval '1 minute' WHERE id = :id AND status = 'READY' RETURNING id, epoch")
    Claim claim(Long id);
}
