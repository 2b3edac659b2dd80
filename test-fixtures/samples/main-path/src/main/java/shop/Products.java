package shop;

import dev.fencing.annotations.*;
import jakarta.persistence.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@Transactional
@NonJobWriter(tables = "inventory", reason = "Staff edit products")
public class Products {
    @Autowired InventoryRepository inventory;
    @PersistenceContext EntityManager entities;

    public void create(String sku, String name) {
        Inventory item = new Inventory();
        item.sku = sku;
        item.name = name;
        entities.persist(item);
    }

    public void rename(String sku, String name) {
        inventory.findById(sku).orElseThrow().name = name;
    }

    public void delete(String sku) {
        inventory.deleteById(sku);
    }
}
