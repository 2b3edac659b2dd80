package shop;

import dev.fencing.annotations.*;
import jakarta.persistence.*;
import org.hibernate.annotations.DynamicUpdate;

@Entity
@DynamicUpdate
@FencedTable("inventory")
public class Inventory {
    @Id String sku;
    String name;
    @Column(updatable = false) int quantity;    // only jobs change it
}
