package example;

import dev.fencing.annotations.FencedJob;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.springframework.data.jpa.repository.JpaRepository;

// expect: MutableFencedEntity
@Entity @Table(name = "parcel")
class Parcel { @Id Long id; }

@Entity @Table(name = "note")
class Note { @Id Long id; }

// expect: none
class Crud<E> {
    JpaRepository<E, Long> rows;

    public void put(E row) { rows.save(row); }

    public void update(E row) { put(row); }
}

public class Depot {
    Crud<Parcel> parcels;
    Crud<Note> notes;

    @FencedJob(value = "depot", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void run(Parcel parcel, Note note) {
        // The job does not help, because nothing has checked the row's epoch.
        // expect: UnfencedWrite
        parcels.update(parcel);

        // expect: none
        notes.update(note);
    }
}
