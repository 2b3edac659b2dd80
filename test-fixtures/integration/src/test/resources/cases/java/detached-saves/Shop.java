import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import jakarta.persistence.*;
import java.util.*;
import org.hibernate.annotations.DynamicUpdate;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.web.bind.annotation.*;

@Entity
@DynamicUpdate
class Inventory {
    @Id String sku;
    String name;
    int quantity;

    String getSku() { return sku; }
}

interface Items extends JpaRepository<Inventory, String> {
    @FencedWrite("inventory")
    @Modifying
    @Query(nativeQuery = true, value = "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch")
    int clear(String sku, @FencingEpoch long epoch);
}

@RestController
@NonJobWriter(tables = "inventory", reason = "Staff edit products")
class Shop {
    Items items;
    EntityManager entities;

    // expect: MutableFencedEntity
    @PostMapping public void body(@RequestBody Inventory item) { items.save(item); }

    // expect: MutableFencedEntity
    @PostMapping public void form(Inventory item) { entities.merge(item); }

    @PostMapping public void add(String sku) { Inventory item = new Inventory(); item.sku = sku; items.save(item); }

    @PostMapping public void handedOn(@RequestBody Inventory item) { store(item); }

    // expect: MutableFencedEntity
    void store(Inventory item) { items.save(item); }

    @PostMapping public void create(@RequestBody Inventory item) { entities.persist(item); }

    @PostMapping public void loaded(String sku, String name) { rename(items.findById(sku).orElseThrow(), name); }

    void rename(Inventory item, String name) { item.name = name; items.save(item); }
}
