package demo;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.springframework.data.jpa.repository.JpaRepository;

@Entity @Table(name = "parcel")
class Parcel { @Id Long id; }

interface Shelf {
    void storeOnShelf(Parcel parcel);
}

interface JpaShelf extends Shelf, JpaRepository<Parcel, Long> {}
