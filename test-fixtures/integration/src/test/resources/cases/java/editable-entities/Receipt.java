package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import jakarta.persistence.*;
import org.hibernate.annotations.Immutable;
import org.springframework.data.jpa.repository.JpaRepository;

@Entity
@Immutable
@FencedTable("receipt")
class Receipt {
    @Id @GeneratedValue Long id;
}

interface Receipts extends JpaRepository<Receipt, Long> {}

@NonJobWriter(tables = "receipt", reason = "the form")
class ReceiptDesk {
    Receipts receipts;
    EntityManager entities;

    public void create() {
        receipts.save(new Receipt());
        entities.persist(new Receipt());
    }

    public void edit(Receipt copy, java.util.List<Receipt> copies) {
        // expect: MutableFencedEntity
        receipts.save(copy);

        // expect: MutableFencedEntity
        entities.merge(copy);

        // expect: MutableFencedEntity
        receipts.saveAll(copies);

        // expect: MutableFencedEntity
        copies.forEach(receipts::save);
    }

    public void replace(long id) {
        Receipt receipt = new Receipt();
        receipt.id = id;

        // expect: MutableFencedEntity
        receipts.save(receipt);
    }
}
