package cases.relations

import jakarta.persistence.CascadeType
import jakarta.persistence.Embeddable
import jakarta.persistence.Embedded
import jakarta.persistence.Entity
import jakarta.persistence.Id
import jakarta.persistence.JoinTable
import jakarta.persistence.ManyToMany
import jakarta.persistence.OneToMany
import org.hibernate.annotations.Cascade

@Entity
class Booking {

    @Id
    var id: Long? = null

    @Embedded
    var plan: Plan? = null

    // expect: IndirectWrite
    @OneToMany
    @Cascade(org.hibernate.annotations.CascadeType.ALL)
    var seats: MutableList<Seat> = mutableListOf()

    // expect: IndirectWrite
    @OneToMany(cascade = [CascadeType.REMOVE])
    var byNumber: MutableMap<String, Seat> = mutableMapOf()

    // expect: none
    @ManyToMany
    @JoinTable(name = "booking_seat")
    var wanted: MutableList<Seat> = mutableListOf()

    @Embeddable
    class Plan(
        // expect: IndirectWrite
        @OneToMany(cascade = [CascadeType.ALL])
        var planned: List<Seat> = emptyList(),
    )
}
