package cases.inheritance;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.Table;

// expect: MutableFencedEntity
@Entity
@Table(name = "meter_reading")
@Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
public class Reading {
    @Id
    Long id;
    long value;
}
