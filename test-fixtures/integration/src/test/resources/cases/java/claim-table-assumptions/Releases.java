package shop;

import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

@Entity
@Table(name = "locks")
class LockRow {
    @Id String name;
    long epoch;
}

/** The claim that inserts the first epoch is in another file, and in SQL. */
interface Releases extends JpaRepository<LockRow, String> {
    // expect: EpochReset
    @Modifying
    @Query("DELETE FROM LockRow l WHERE l.name = :name AND l.epoch = :epoch")
    int release(String name, @FencingEpoch long epoch);
}
