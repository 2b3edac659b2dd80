import dev.fencing.annotations.*;
import jakarta.persistence.*;
import java.util.*;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Entity
@FencedTable(value = "inventory", fence = Fence.TRANSACTION)
@Table(name = "inventory")
class Item {
    @Id String sku;
    int quantity;

    void setQuantity(int quantity) { this.quantity = quantity; }
}

interface Items extends JpaRepository<Item, String> {}

record Delivery(int quantity) {}

class Shop {
    void restock(Item item, int quantity) { item.setQuantity(quantity); }

    void receive(Item item, Delivery delivery) { item.setQuantity(delivery.quantity()); }

    void deliver(Delivery delivery, Item item) { item.setQuantity(delivery.quantity()); }

    int clear(Item item) { item.setQuantity(0); return 0; }

    void print(Item item, int quantity) { System.out.println(item.quantity + quantity); }
}

@Service
class WithNumber {
    Items items;
    Shop shop;

    @Scheduled(fixedDelay = 1)
    public void run() {
        Item item = items.findById("tea").orElseThrow();
        Map<Item, Integer> map = new HashMap<>();
        map.put(item, 1);

        // expect: UnfencedWrite
        map.forEach(shop::restock);
    }
}

@Service
class WithObject {
    Items items;
    Shop shop;

    @Scheduled(fixedDelay = 1)
    public void run() {
        Item item = items.findById("tea").orElseThrow();
        Map<Item, Delivery> map = new HashMap<>();
        map.put(item, new Delivery(1));

        // expect: UnfencedWrite
        map.forEach(shop::receive);
    }
}

@Service
class AsValue {
    Items items;
    Shop shop;

    @Scheduled(fixedDelay = 1)
    public void run() {
        Item item = items.findById("tea").orElseThrow();
        Map<Delivery, Item> map = new HashMap<>();
        map.put(new Delivery(1), item);

        // expect: UnfencedWrite
        map.forEach(shop::deliver);
    }
}

@Service
class OnTheKey {
    Items items;
    Shop shop;

    @Scheduled(fixedDelay = 1)
    public void run() {
        Item item = items.findById("tea").orElseThrow();
        Map<Item, Integer> map = new HashMap<>();
        map.put(item, 1);

        // expect: UnfencedWrite
        map.forEach(Item::setQuantity);
    }
}

@Service
class Computed {
    Items items;
    Shop shop;

    @Scheduled(fixedDelay = 1)
    public void run() {
        Item item = items.findById("tea").orElseThrow();
        Map<Item, Integer> map = new HashMap<>();
        map.put(new Item(), 1);

        // expect: UnfencedWrite
        map.computeIfAbsent(item, shop::clear);
    }
}

@Service
class OfEntries {
    Items items;
    Shop shop;

    @Scheduled(fixedDelay = 1)
    public void run() {
        Item item = items.findById("tea").orElseThrow();
        Map<Item, Integer> map = new HashMap<>();
        map.put(item, 1);

        // expect: UnfencedWrite
        map.entrySet().stream().map(Map.Entry::getKey).forEach(shop::clear);
    }
}

@Service
class OnlyRead {
    Items items;
    Shop shop;

    @Scheduled(fixedDelay = 1)
    public void run() {
        Item item = items.findById("tea").orElseThrow();
        Map<Item, Integer> map = new HashMap<>();
        map.put(item, 1);

        // expect: none
        map.forEach(shop::print);
    }
}
