import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import jakarta.persistence.*;
import java.util.*;
import org.hibernate.annotations.DynamicUpdate;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.web.bind.annotation.*;

@Entity
@DynamicUpdate
class Inventory {
    @Id String sku;
    String name;
    int quantity;

    String getSku() { return sku; }
}

interface Items extends JpaRepository<Inventory, String> {
    @FencedWrite("inventory")
    @Modifying
    @Query(nativeQuery = true, value = "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch")
    int clear(String sku, @FencingEpoch long epoch);

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Inventory i SET i.quantity = 0, i.writerEpoch = :epoch WHERE i.writerEpoch < :epoch")
    int clearInventory(@FencingEpoch long epoch);

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Unstored i SET i.quantity = 0, i.writerEpoch = :epoch WHERE i.writerEpoch < :epoch")
    int clearUnstored(@FencingEpoch long epoch);

    // expect: none
    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Mapped i SET i.quantity = 0, i.writerEpoch = :epoch WHERE i.writerEpoch < :epoch")
    int clearMapped(@FencingEpoch long epoch);

    // expect: none
    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Heir i SET i.quantity = 0, i.writerEpoch = :epoch WHERE i.writerEpoch < :epoch")
    int clearHeir(@FencingEpoch long epoch);

    // expect: none
    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Renamed i SET i.quantity = 0, i.stamp = :epoch WHERE i.stamp < :epoch")
    int clearRenamed(@FencingEpoch long epoch);

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Renamed i SET i.quantity = 0, i.writerEpoch = :epoch, i.stamp = :epoch WHERE i.stamp < :epoch")
    int clearByBothNames(@FencingEpoch long epoch);
}

@Entity
@DynamicUpdate
@Table(name = "inventory")
class Renamed {
    @Id String sku;
    int quantity;
    @Column(name = "writer_epoch", insertable = false, updatable = false) long stamp;
}

@Entity
@DynamicUpdate
@Table(name = "inventory")
class Unstored {
    @Id String sku;
    int quantity;
    @Transient long writerEpoch;
}

@Entity
@DynamicUpdate
@Table(name = "inventory")
class Mapped {
    @Id String sku;
    int quantity;
    @Column(insertable = false, updatable = false) long writerEpoch;
}

@Entity
@DynamicUpdate
@Table(name = "inventory")
class Heir extends Stamped {
    @Id String sku;
    int quantity;
}

@MappedSuperclass
class Stamped {
    @Column(insertable = false, updatable = false) long writerEpoch;
}
