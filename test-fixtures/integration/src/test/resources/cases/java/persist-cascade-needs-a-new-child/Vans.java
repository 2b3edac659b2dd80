package example;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;
import java.util.ArrayList;
import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;

@Entity @Table(name = "parcel")
class Parcel { @Id Long id; }

@Entity @Table(name = "van")
class Van {
    @Id Long id;
    String driver;
    @OneToMany(mappedBy = "van", cascade = CascadeType.PERSIST) List<Parcel> parcels = new ArrayList<>();

    void load(Parcel parcel) { parcels.add(parcel); }
}

@Entity @Table(name = "truck")
class Truck {
    @Id Long id;
    @OneToMany(mappedBy = "truck", cascade = CascadeType.ALL) List<Parcel> parcels;

    Truck() { parcels = List.of(new Parcel()); }
}

interface VanRepository extends JpaRepository<Van, Long> {}

class Vans {
    VanRepository vans;
    EntityManager entities;

    void empty(String driver) {
        Van van = new Van();
        van.driver = driver;

        // expect: none
        vans.save(van);
    }

    void filled() {
        Van van = new Van();
        van.parcels.add(new Parcel());

        // expect: IndirectWrite
        vans.save(van);
    }

    void filledByItself() {
        Van van = new Van();
        van.load(new Parcel());

        // expect: IndirectWrite
        vans.save(van);
    }

    void filledByAHelper() {
        Van van = vans.findById(1L).orElseGet(Van::new);

        // expect: UnfencedWrite
        fill(van);

        // expect: IndirectWrite
        vans.save(van);
    }

    private void fill(Van van) { van.parcels.add(new Parcel()); }

    void filledByItsConstructor() {
        // expect: IndirectWrite
        entities.persist(new Truck());
    }

    void unknown(Van van) {
        // expect: IndirectWrite
        vans.save(van);
    }

    void loadedAndFilled() {
        Van van = vans.findById(1L).orElseThrow();

        // expect: UnfencedWrite
        van.parcels.add(new Parcel());

        // expect: none
        vans.save(van);
    }

    void persistedAndMerged() {
        Truck truck = entities.find(Truck.class, 1L);

        // expect: none
        entities.persist(truck);

        // expect: IndirectWrite
        entities.merge(truck);
    }

    void copied(Van van) {
        List<List<Parcel>> loads = new ArrayList<>();
        loads.add(new ArrayList<>(van.parcels));

        // expect: none
        loads.get(0).add(new Parcel());
    }

    List<Parcel> loadOf(long id) { return vans.findById(id).orElseThrow().parcels; }

    void throughAResult() {
        // expect: UnfencedWrite
        loadOf(1).add(new Parcel());
    }
}
