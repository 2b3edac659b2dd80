package cases.relations;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.JoinTable;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.OneToMany;
import java.util.List;
import java.util.Map;
import org.hibernate.annotations.Cascade;

@Entity
class Booking {

    @Id
    Long id;

    @Embedded
    Plan plan;

    // expect: IndirectWrite
    @OneToMany
    @Cascade(org.hibernate.annotations.CascadeType.ALL)
    List<Seat> seats;

    // expect: IndirectWrite
    @OneToMany(cascade = CascadeType.REMOVE)
    Map<String, Seat> byNumber;

    // expect: none
    @ManyToMany
    @JoinTable(name = "booking_seat")
    List<Seat> wanted;

    @Embeddable
    static class Plan {
        // expect: IndirectWrite
        @OneToMany(cascade = CascadeType.ALL)
        List<Seat> planned;
    }
}
