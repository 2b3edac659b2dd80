package shop;

import jakarta.persistence.*;

@Entity
@Table(name = "inventory")
class Item {
    @Id
    private String sku;

    @Column(name = "on_hand")
    private int quantity;

    private int target;

    @Column(name = "writer_epoch", insertable = false, updatable = false)
    private long writerEpoch;

    String getSku() { return sku; }
    int getQuantity() { return quantity; }
    int getTarget() { return target; }
}
