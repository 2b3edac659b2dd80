package example

import jakarta.persistence.Entity
import jakarta.persistence.Id
import jakarta.persistence.Table
import org.springframework.data.jpa.repository.JpaRepository

@Entity
@Table(name = "parcel")
class Parcel(@Id var id: Long? = null)

@Entity
@Table(name = "note")
class Note(@Id var id: Long? = null)

interface Parcels : JpaRepository<Parcel, Long>

interface Notes : JpaRepository<Note, Long>

interface Crud<in E> {
    fun put(row: E)

    fun drop(row: E)
}

class CrudSupport<E : Any>(private val rows: JpaRepository<E, Long>) : Crud<E> {
    // The callers decide which table this is.
    // expect: none
    override fun put(row: E) {
        rows.save(row)
    }

    // expect: none
    override fun drop(row: E) = rows.delete(row)
}

interface ParcelService : Crud<Parcel>

class DefaultParcelService(parcels: Parcels) : ParcelService, Crud<Parcel> by CrudSupport(parcels)

class NoteService(notes: Notes) : Crud<Note> by CrudSupport(notes)

class Shipping(private val parcels: ParcelService, private val notes: NoteService) {
    // expect: UnfencedWrite
    fun accept(parcel: Parcel) = parcels.put(parcel)

    // expect: UnfencedWrite
    fun cancel(parcel: Parcel) = parcels.drop(parcel)

    // expect: none
    fun remark(note: Note) = notes.put(note)
}
