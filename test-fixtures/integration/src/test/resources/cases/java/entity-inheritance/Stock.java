package cases.inheritance;

import jakarta.persistence.DiscriminatorValue;
import jakarta.persistence.Entity;

/** Rows of asset. The fenced table stock is another one. */
// expect: none
@Entity
@DiscriminatorValue("STOCK")
public class Stock extends Asset {
    private int quantity;
}
