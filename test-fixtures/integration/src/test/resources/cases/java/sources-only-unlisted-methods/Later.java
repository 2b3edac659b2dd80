package example;

import static example.db.Tables.NOTE;
import static example.db.Tables.PARCEL;

import example.db.tables.records.ParcelRecord;
import java.util.List;
import org.jooq.DSLContext;

/** Calls methods that a later version of the library might add. */
class Later {
    DSLContext db;

    void table() {
        // expect: UnverifiableWrite
        db.purge(PARCEL);

        // expect: none
        db.purge(NOTE);
    }

    void records(List<ParcelRecord> records) {
        // expect: UnverifiableWrite
        db.batchReplace(records);
    }

    void name() {
        // expect: UnverifiableWrite
        db.purge("parcel");
    }

    void statement() {
        // expect: UnfencedWrite
        db.runLater("DELETE FROM parcel WHERE id = 1");
    }
}
