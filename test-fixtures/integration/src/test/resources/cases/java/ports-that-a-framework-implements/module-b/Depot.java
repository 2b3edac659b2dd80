package demo;

import java.util.Optional;
import org.springframework.data.jpa.repository.JpaRepository;

interface Van {
    void storeInVan(Parcel parcel);
}

interface JpaVan extends Van, JpaRepository<Parcel, Long> {}

interface Display {
    void updateLabel(Parcel parcel);
}

class Depot {
    Van van;
    JpaShelf shelf;
    Display display;

    void load(Parcel parcel) {
        // expect: UnverifiableWrite
        van.storeInVan(parcel);
    }

    // The compiler sees only a Shelf, and the repository below it is among neither the sources nor their supertypes.
    void shelve(Parcel parcel) {
        // expect: UnverifiableWrite
        ((Shelf) shelf).storeOnShelf(parcel);

        // expect: UnverifiableWrite
        Optional.of((Shelf) shelf).get().storeOnShelf(parcel);
    }

    void show(Parcel parcel) {
        // expect: none
        display.updateLabel(parcel);
    }
}
