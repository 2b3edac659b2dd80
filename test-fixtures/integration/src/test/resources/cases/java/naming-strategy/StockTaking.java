package cases.naming;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

// expect: none
@Entity
public class StockTaking {

    @Id
    private long id;

    private String sku;
}
