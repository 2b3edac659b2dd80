package example;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;
import java.util.List;

@MappedSuperclass
abstract class Row { @Id Long id; }

@Entity @Table(name = "parcel")
class Parcel extends Row {}

@Entity @Table(name = "note")
class Note extends Row {}

@Entity @Table(name = "van")
class Van extends Row {
    @OneToMany(mappedBy = "van", cascade = CascadeType.REMOVE) List<Parcel> parcels;
}

// expect: none
class Rows {
    EntityManager entities;

    void keep(Row row) { entities.merge(row); }

    void keepAll(List<? extends Row> rows) { rows.forEach(row -> keep(row)); }

    <T> void drop(Class<T> type, long id) { entities.remove(entities.find(type, id)); }

    Row any(long id) { return entities.find(Row.class, id); }
}

// expect: none
abstract class Store<T extends Row> {
    EntityManager entities;

    void replace(T row) { check(row); }

    void check(T row) {}

    public void erase(T row) { entities.remove(row); }
}

interface ParcelEraser { void erase(Parcel parcel); }

class Parcels extends Store<Parcel> implements ParcelEraser {
    // expect: none
    @Override
    void check(Parcel parcel) { entities.merge(parcel); }
}

class Notes extends Store<Note> {}

class Vans extends Store<Van> {}

class Depot {
    Rows rows;

    void byArgument(Parcel parcel, Note note) {
        // expect: UnfencedWrite
        rows.keep(parcel);

        // expect: none
        rows.keep(note);
    }

    void byElements(List<Parcel> parcels, List<Note> notes) {
        // expect: UnfencedWrite
        rows.keepAll(parcels);

        // expect: none
        rows.keepAll(notes);
    }

    void byClass() {
        // expect: UnfencedWrite
        rows.drop(Parcel.class, 1);

        // expect: none
        rows.drop(Note.class, 1);
    }

    void byOverride(Parcels parcels, Parcel parcel, Notes notes, Note note) {
        // expect: UnfencedWrite
        parcels.replace(parcel);

        // expect: none
        notes.replace(note);
    }

    void byInterface(ParcelEraser eraser, Parcel parcel) {
        // expect: UnfencedWrite
        eraser.erase(parcel);
    }

    void byCascade(Vans vans, Van van, Notes notes, Note note) {
        // expect: UnfencedWrite
        vans.erase(van);

        // expect: none
        notes.erase(note);
    }

    void ofUnknownClass(long id) {
        // expect: UnverifiableWrite
        rows.keep(rows.any(id));
    }

    void reassigned(Row row, Parcel other) {
        row = other;

        // expect: UnverifiableWrite
        rows.keep(row);
    }

    // The calls above have been reported, and no type here says more about them.
    // expect: none
    void first(Note note) {
        ofUnknownClass(1);
        reassigned(note, null);
    }
}
