package cases.finders;

import io.quarkus.hibernate.orm.panache.PanacheEntity;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;
import java.util.List;

@Entity
@Table(name = "parcel")
class Parcel extends PanacheEntity {
    public int weight;
}

@Entity
@Table(name = "van")
class Van extends PanacheEntity {
    public String driver;

    @OneToMany(mappedBy = "van", cascade = CascadeType.ALL)
    public List<Parcel> parcels;
}

/** A van that was loaded has no unsaved parcel, so persisting it writes only its own row. */
class Vans {
    void byId(long id, String driver) {
        Van van = Van.findById(id);
        van.driver = driver;
        // expect: none
        van.persist();
    }

    void byOptional(long id) {
        Van van = Van.<Van>findByIdOptional(id).orElseThrow();
        // expect: none
        van.persistAndFlush();
    }

    void byQuery(String driver) {
        Van van = Van.find("driver", driver).firstResult();
        // expect: none
        van.persist();
    }

    void each(String driver) {
        for (Van van : Van.<Van>list("driver", driver)) {
            // expect: none
            van.persist();
        }
    }

    public void orGiven(long id, Van given) {
        Van van = Van.<Van>findByIdOptional(id).orElse(given);
        // expect: IndirectWrite
        van.persist();
    }

    void load(long id) {
        Van van = Van.findById(id);
        // expect: UnfencedWrite
        van.parcels.add(new Parcel());
    }

    void weighOne(long id) {
        // expect: UnfencedWrite
        Parcel.<Parcel>findByIdOptional(id).ifPresent(parcel -> parcel.weight = 1);
    }

    void weighAll() {
        // expect: UnfencedWrite
        Parcel.<Parcel>streamAll().forEach(parcel -> parcel.weight = 1);
    }

    void weighFirst() {
        var parcel = Parcel.find("weight", 0).<Parcel>firstResult();
        // expect: UnfencedWrite
        parcel.weight = 1;
    }
}
