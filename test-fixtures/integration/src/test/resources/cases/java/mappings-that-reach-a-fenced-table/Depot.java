package shop;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.SecondaryTable;
import jakarta.persistence.SecondaryTables;
import jakarta.persistence.Table;
import java.util.List;
import org.hibernate.Session;
import org.hibernate.annotations.Cascade;
import org.hibernate.annotations.CascadeType;
import org.hibernate.annotations.Formula;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.annotation.Transactional;

@Entity
@Table(name = "parcel")
class Parcel {
    @Id Long id;
    int grams;
    @Formula("grams / 1000") int kilograms;
}

@Entity
class Van {
    @Id Long id;
    @OneToMany @Cascade(CascadeType.DELETE_ORPHAN) List<Parcel> parcels;
}

@Entity
class Shelf {
    @Id Long id;
    @OneToMany @Cascade(CascadeType.SAVE_UPDATE) List<Parcel> parcels;
}

@Entity
class Route {
    @Id Long id;
    @OneToMany @Cascade(CascadeType.DETACH) List<Parcel> parcels;
}

@Entity
class Pallet {
    @Id Long id;
    @OneToMany(targetEntity = Parcel.class, orphanRemoval = true) List<Object> loads;
}

@Entity
@SecondaryTables({@SecondaryTable(name = "insurance"), @SecondaryTable(name = "customs")})
class Shipment {
    @Id Long id;
    @Column(table = "customs") String tariff;
}

/** Only the mapping tells whether these calls write a fenced table. */
class Depot {
    @Autowired Session session;

    @Transactional
    public void removeWithOrphans(Van van) {
        // expect: IndirectWrite
        session.remove(van);
    }

    @Transactional
    public void removeWithTargets(Pallet pallet) {
        // expect: IndirectWrite
        session.remove(pallet);
    }

    @Transactional
    public void removeWithSecondaryRows(Shipment shipment) {
        // expect: UnfencedWrite
        session.remove(shipment);
    }

    @Transactional
    public void removeAlone(Route route) {
        // expect: none
        session.remove(route);
    }

    @Transactional
    public void saveWithParcels(Shelf shelf) {
        // expect: IndirectWrite
        session.save(shelf);
    }

    @Transactional
    public void updateWithParcels(Shelf shelf) {
        // expect: IndirectWrite
        session.update(shelf);
    }

    @Transactional
    public void updateAlone(Route route) {
        // expect: none
        session.update(route);
    }

    @Transactional
    public void changeColumn(long id) {
        // expect: UnfencedWrite
        session.find(Parcel.class, id).grams = 0;
    }

    @Transactional
    public void changeFormula(long id) {
        // expect: none
        session.find(Parcel.class, id).kilograms = 0;
    }
}
