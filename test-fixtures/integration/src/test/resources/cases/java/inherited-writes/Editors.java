package com.example.depot;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.web.bind.annotation.PostMapping;

class Editors {
    @Entity
    static class Parcel { @Id long id; }

    @Entity
    static class Note { @Id long id; }

    abstract static class Editor<T> {
        JpaRepository<T, Long> rows;

        public void put(T row) {
            rows.save(row);
        }
    }

    static class ParcelEditor extends Editor<Parcel> {}

    static class NoteEditor extends Editor<Note> {}

    ParcelEditor parcels;
    NoteEditor notes;

    @PostMapping("/edit")
    public void edit() {
        // expect: none
        notes.put(new Note());

        // expect: UnfencedWrite
        parcels.put(new Parcel());
    }
}
