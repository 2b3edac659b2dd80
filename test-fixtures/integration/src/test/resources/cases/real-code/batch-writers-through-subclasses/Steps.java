package example;

import jakarta.persistence.*;
import org.springframework.batch.item.data.RepositoryItemWriter;

@Entity @Table(name = "parcel")
class Parcel { @Id Long id; }

@Entity @Table(name = "invoice")
class Invoice { @Id Long id; }

class ParcelWriter extends RepositoryItemWriter<Parcel> {}

class Tagged<L, T> extends RepositoryItemWriter<T> {}

class Steps {
    Object parcels() {
        // expect: UnfencedWrite
        return new ParcelWriter();
    }

    Object taggedParcels() {
        // expect: UnfencedWrite
        return new Tagged<Invoice, Parcel>();
    }

    Tagged<Invoice, Parcel> inferredParcels() {
        // expect: UnfencedWrite
        return new Tagged<>();
    }

    Object taggedInvoices() {
        // expect: none
        return new Tagged<Parcel, Invoice>();
    }

    RepositoryItemWriter<Invoice> inferredInvoices() {
        // expect: none
        return new Tagged<>();
    }
}
