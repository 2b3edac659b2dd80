package cases.inheritance;

import jakarta.persistence.Entity;
import jakarta.persistence.Table;

/** In a table of its own. */
// expect: none
@Entity
@Table(name = "manual_reading")
public class ManualReading extends Reading {
    String by;
}
