package cases.seats

import dev.fencing.annotations.FencedTable
import jakarta.persistence.Column
import jakarta.persistence.ElementCollection
import jakarta.persistence.Entity
import jakarta.persistence.GeneratedValue
import jakarta.persistence.Id
import jakarta.persistence.Table
import org.hibernate.annotations.SQLDelete
import org.hibernate.annotations.SQLInsert
import org.hibernate.annotations.SQLUpdate

interface Held

interface Requested

// expect: MutableFencedEntity
@Entity
@FencedTable("seat")
@Table(name = "seat", schema = "booking")
class Seat(
    @Id @GeneratedValue val id: Long? = null,
    var holder: String? = null,
    @Column(name = "writer_epoch", nullable = false) private var writerEpoch: Long = 0,
) : Held

/** That it is flushed is known and accepted. The statement it is flushed with is not fenced. */
// expect: UnfencedWrite
@Entity
@Table(name = "seat")
@SQLUpdate(sql = "UPDATE seat SET holder = ? WHERE id = ?")
@Suppress("MutableFencedEntity")
class SeatBlock(@Id val id: Long? = null, var holder: String? = null)

/** Statements that the provider runs for the elements of a collection. */
@Entity
class SeatPlan(@Id val id: Long? = null) {
    // expect: UnfencedWrite
    @ElementCollection
    @SQLDelete(sql = "DELETE FROM booking.seat WHERE id = ?")
    val removed: MutableList<String> = mutableListOf()

    // expect: none
    @ElementCollection
    @SQLInsert(sql = "INSERT INTO booking.seat_request (state) VALUES (?)")
    val requested: MutableList<String> = mutableListOf()

    // expect: UnverifiableEpoch
    @ElementCollection
    @SQLUpdate(sql = "UPDATE booking.seat SET holder = ?, writer_epoch = ? WHERE id = ? AND writer_epoch < ?")
    val held: MutableList<String> = mutableListOf()
}

// expect: none
@Entity
@Table(name = "seat_request")
class SeatRequest(@Id val id: Long? = null, var state: String? = null) : Requested
