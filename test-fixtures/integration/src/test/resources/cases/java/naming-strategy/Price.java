package cases.naming;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

// expect: MutableFencedEntity
@Entity
@Table(name = "price")
public class Price {

    @Id
    private String sku;

    private long cents;
}
