package cases.generic;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class Supplier {
    @Id
    private Long id;
    private String name;
}
