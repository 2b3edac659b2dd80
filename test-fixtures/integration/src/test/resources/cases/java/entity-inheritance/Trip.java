package cases.inheritance;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.SecondaryTable;

/** Its own table is the fenced one. */
// expect: MutableFencedEntity
@Entity
@SecondaryTable(name = "trip_detail")
public class Trip {
    @Id
    Long id;
}
