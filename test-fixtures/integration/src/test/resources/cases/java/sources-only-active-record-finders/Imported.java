package cases.finders;

import static cases.finders.Parcel.*;
import static cases.finders.Parcel.findById;
import static cases.finders.Van.update;

/** The methods that an active record inherits are imported statically. */
class Imported {
    void remove(long id) {
        // expect: UnfencedWrite
        deleteById(id);
    }

    void removeByQuery() {
        // expect: UnfencedWrite
        delete("weight = 0");
    }

    void weigh(long id) {
        Parcel parcel = findById(id);
        // expect: UnfencedWrite
        parcel.weight = 1;
    }

    void anotherTable() {
        // expect: none
        update("driver = null");
    }
}
