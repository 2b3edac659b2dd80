package cases.inheritance;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.SecondaryTable;

// expect: MutableFencedEntity
@Entity
@SecondaryTable(name = "wagon_detail")
public class Wagon {
    @Id
    Long id;

    String number;

    @Column(table = "wagon_detail")
    String note;
}
