import dev.fencing.annotations.*;
import jakarta.persistence.*;
import org.hibernate.annotations.DynamicUpdate;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

interface Items extends JpaRepository<Mapped, String> {
    // expect: none
    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Mapped i SET i.quantity = 0, i.writerEpoch = :epoch WHERE i.writerEpoch < :epoch")
    int clearMapped(@FencingEpoch long epoch);

    // expect: none
    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE ByGetter i SET i.quantity = 0, i.writerEpoch = :epoch WHERE i.writerEpoch < :epoch")
    int clearByGetter(@FencingEpoch long epoch);

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Unmapped i SET i.quantity = 0, i.writerEpoch = :epoch WHERE i.writerEpoch < :epoch")
    int clearUnmapped(@FencingEpoch long epoch);
}

@Entity
@DynamicUpdate
@Table(name = "inventory")
class Mapped {
    @Id String sku;
    int quantity;
    @Column(name = "writerEpoch", insertable = false, updatable = false) long writerEpoch;
}

@Entity
@DynamicUpdate
@Table(name = "inventory")
class ByGetter {
    @Id String sku;
    int quantity;

    @Access(AccessType.PROPERTY)
    @Column(insertable = false, updatable = false)
    long getWriterEpoch() { return 0; }
}

@Entity
@DynamicUpdate
@Table(name = "inventory")
class Unmapped {
    @Id String sku;
    int quantity;
}
