package example

import jakarta.persistence.CascadeType
import jakarta.persistence.Entity
import jakarta.persistence.EntityManager
import jakarta.persistence.Id
import jakarta.persistence.MappedSuperclass
import jakarta.persistence.OneToMany
import jakarta.persistence.Table

@MappedSuperclass
abstract class Row(@Id var id: Long? = null)

@Entity @Table(name = "parcel")
class Parcel : Row()

@Entity @Table(name = "note")
class Note : Row()

@Entity @Table(name = "van")
class Van(@OneToMany(mappedBy = "van", cascade = [CascadeType.REMOVE]) var parcels: MutableList<Parcel> = mutableListOf()) : Row()

// expect: none
class Rows(private val entities: EntityManager) {

    fun keep(row: Row) {
        entities.merge(row)
    }

    fun keepAll(rows: List<Row>) = rows.forEach { keep(it) }

    fun <T> drop(type: Class<T>, id: Long) = entities.remove(entities.find(type, id))

    fun any(id: Long): Row = entities.find(Row::class.java, id)
}

// expect: none
abstract class Store<T : Row>(protected val entities: EntityManager) {

    fun replace(row: T) = check(row)

    open fun check(row: T) {}

    fun erase(row: T) = entities.remove(row)
}

interface ParcelEraser {
    fun erase(row: Parcel)
}

class Parcels(entities: EntityManager) : Store<Parcel>(entities), ParcelEraser {
    // expect: none
    override fun check(row: Parcel) {
        entities.merge(row)
    }
}

class Notes(entities: EntityManager) : Store<Note>(entities)

class Vans(entities: EntityManager) : Store<Van>(entities)

class Depot(private val rows: Rows) {

    fun byArgument(parcel: Parcel, note: Note) {
        // expect: UnfencedWrite
        rows.keep(parcel)

        // expect: none
        rows.keep(note)
    }

    fun byElements(parcels: List<Parcel>, notes: List<Note>) {
        // expect: UnfencedWrite
        rows.keepAll(parcels)

        // expect: none
        rows.keepAll(notes)
    }

    fun byClass() {
        // expect: UnfencedWrite
        rows.drop(Parcel::class.java, 1)

        // expect: none
        rows.drop(Note::class.java, 1)
    }

    fun byOverride(parcels: Parcels, parcel: Parcel, notes: Notes, note: Note) {
        // expect: UnfencedWrite
        parcels.replace(parcel)

        // expect: none
        notes.replace(note)
    }

    // expect: UnfencedWrite
    fun byInterface(eraser: ParcelEraser, parcel: Parcel) = eraser.erase(parcel)

    fun byCascade(vans: Vans, van: Van, notes: Notes, note: Note) {
        // expect: UnfencedWrite
        vans.erase(van)

        // expect: none
        notes.erase(note)
    }

    // expect: UnverifiableWrite
    fun ofUnknownClass(id: Long) = rows.keep(rows.any(id))

    fun reassigned(given: Row, other: Parcel?) {
        var row = given
        row = other!!

        // expect: UnverifiableWrite
        rows.keep(row)
    }

    // The calls above have been reported, and no type here says more about them.
    // expect: none
    fun first(note: Note) {
        ofUnknownClass(1)
        reassigned(note, null)
    }
}
