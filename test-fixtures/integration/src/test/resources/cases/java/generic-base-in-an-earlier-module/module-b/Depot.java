package demo;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;

@Entity @Table(name = "parcel")
class Parcel { @Id Long id; }

@Entity @Table(name = "note")
class Note { @Id Long id; }

class Depot {
    Store<Parcel> parcels;
    Store<Note> notes;

    void accept(Parcel parcel, List<Parcel> more) {
        // expect: UnfencedWrite
        parcels.keep(parcel);

        // expect: UnfencedWrite
        parcels.keepAll(more);
    }

    void remark(Note note, List<Note> more) {
        // expect: none
        notes.keep(note);
        notes.keepAll(more);
    }
}
