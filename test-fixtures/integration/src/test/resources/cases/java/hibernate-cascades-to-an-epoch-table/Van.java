package shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;
import java.util.List;
import org.hibernate.annotations.Cascade;
import org.hibernate.annotations.CascadeType;

interface Load {}

// expect: MutableFencedEntity
@Entity
@Table(name = "parcel")
class Parcel implements Load {
    @Id Long id;
    long writerEpoch;
}

/** Hibernate's own cascade types, and a target that only the annotation names. */
@Entity
class Van {
    @Id Long id;

    // expect: IndirectWrite
    @OneToMany @Cascade(CascadeType.DELETE_ORPHAN) List<Parcel> owned;

    // expect: IndirectWrite
    @OneToMany @Cascade(CascadeType.SAVE_UPDATE) List<Parcel> saved;

    // expect: none
    @OneToMany @Cascade(CascadeType.DETACH) List<Parcel> detached;

    // expect: IndirectWrite
    @OneToMany(targetEntity = Parcel.class, orphanRemoval = true) List<Load> ownedLoads;

    // expect: none
    @OneToMany(targetEntity = Parcel.class) List<Load> loads;
}
