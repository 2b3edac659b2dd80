package cases.quarkus;

import io.quarkus.hibernate.orm.panache.PanacheEntity;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;

// expect: MutableFencedEntity
@Entity
@Table(name = "inventory")
public class Stock extends PanacheEntity {
    public String sku;
    public int quantity;
    public long writerEpoch;

    static void dropEmpty() {
        // expect: UnfencedWrite
        delete("quantity", 0);
    }

    static long count(String sku) {
        // expect: none
        return count("sku", sku);
    }
}
