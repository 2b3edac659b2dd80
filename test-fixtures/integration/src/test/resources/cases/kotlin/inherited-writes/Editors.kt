package com.example.depot

import jakarta.persistence.Entity
import jakarta.persistence.Id
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.web.bind.annotation.PostMapping

class Editors(private val parcels: ParcelEditor, private val notes: NoteEditor) {
    @Entity
    class Parcel(@Id var id: Long = 0)

    @Entity
    class Note(@Id var id: Long = 0)

    abstract class Editor<T : Any>(private val rows: JpaRepository<T, Long>) {
        fun put(row: T) {
            rows.save(row)
        }
    }

    class ParcelEditor(rows: JpaRepository<Parcel, Long>) : Editor<Parcel>(rows)

    class NoteEditor(rows: JpaRepository<Note, Long>) : Editor<Note>(rows)

    @PostMapping("/edit")
    fun edit() {
        // expect: none
        notes.put(Note())

        // expect: UnfencedWrite
        parcels.put(Parcel())
    }
}
