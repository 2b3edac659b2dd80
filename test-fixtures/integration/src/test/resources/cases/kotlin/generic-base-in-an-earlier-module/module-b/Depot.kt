package demo

import jakarta.persistence.Entity
import jakarta.persistence.Id
import jakarta.persistence.Table

@Entity
@Table(name = "parcel")
class Parcel(@Id var id: Long? = null)

@Entity
@Table(name = "note")
class Note(@Id var id: Long? = null)

class Depot(private val parcels: Store<Parcel>, private val notes: Store<Note>) {
    fun accept(parcel: Parcel, more: List<Parcel>) {
        // expect: UnfencedWrite
        parcels.keep(parcel)

        // expect: UnfencedWrite
        parcels.keepAll(more)
    }

    fun remark(note: Note, more: List<Note>) {
        // expect: none
        notes.keep(note)
        notes.keepAll(more)
    }
}
