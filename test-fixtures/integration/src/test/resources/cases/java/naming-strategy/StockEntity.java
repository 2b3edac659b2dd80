package cases.naming;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

// expect: MutableFencedEntity
@Entity
public class StockEntity {

    @Id
    private String sku;

    private int quantity;
}
