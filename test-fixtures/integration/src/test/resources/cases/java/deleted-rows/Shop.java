import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import jakarta.persistence.*;
import java.util.*;
import org.hibernate.annotations.DynamicUpdate;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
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

    boolean existsBySku(String sku);

    boolean existsByName(String name);

    @Query(nativeQuery = true, value = "SELECT writer_epoch FROM inventory WHERE sku = :sku FOR UPDATE")
    Optional<Long> epochOf(String sku);

    @Query("SELECT COUNT(i) FROM Inventory i WHERE i.sku = :sku")
    long countOf(String sku);
}

class Shop {
    JdbcTemplate jdbc;
    JdbcClient client;
    Items items;

    @FencedWrite("inventory")
    int clear(String sku, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?", epoch, sku, epoch);
    }

    void clearIfPresent(String sku, @FencingEpoch long epoch) {
        if (clear(sku, epoch) == 0 && exists(sku)) throw new IllegalStateException();
    }

    boolean exists(String sku) {
        Integer rows = jdbc.queryForObject("SELECT COUNT(*) FROM inventory WHERE sku = ?", Integer.class, sku);
        return rows != null && rows > 0;
    }

    boolean existsTrimmed(String sku) {
        sku = sku.trim();
        return exists(sku);
    }

    @org.springframework.cache.annotation.Cacheable("rows")
    boolean existed(String sku) {
        return exists(sku);
    }

    void locked(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: none
            if (clear(sku, epoch) == 0) { if (jdbc.queryForList("SELECT writer_epoch FROM inventory WHERE sku = ? FOR UPDATE", Long.class, sku).isEmpty()) continue; return; }
        }
    }

    void inOneCondition(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: none
            if (clear(sku, epoch) == 0 && !jdbc.queryForList("SELECT writer_epoch FROM inventory WHERE sku = ? FOR UPDATE", Long.class, sku).isEmpty()) throw new IllegalStateException();
        }
    }

    void inVariables(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: none
            int rows = clear(sku, epoch); if (rows > 0) continue; List<Long> found = jdbc.queryForList("SELECT writer_epoch FROM inventory WHERE sku = ? FOR UPDATE", Long.class, sku); if (found.size() > 0) return;
        }
    }

    void counted(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: none
            if (clear(sku, epoch) == 0) { if (jdbc.queryForObject("SELECT COUNT(*) FROM inventory WHERE sku = ?", Integer.class, sku) == 0) continue; return; }
        }
    }

    void helper(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: none
            if (clear(sku, epoch) == 0) { if (!exists(sku)) continue; return; }
        }
    }

    void flag(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: none
            if (clear(sku, epoch) == 0) { if (!Boolean.TRUE.equals(jdbc.queryForObject("SELECT EXISTS (SELECT 1 FROM inventory WHERE sku = ?)", Boolean.class, sku))) continue; return; }
        }
    }

    void withClient(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: none
            if (clear(sku, epoch) == 0) { if (client.sql("SELECT 1 FROM inventory WHERE sku = :sku").param("sku", sku).query(Long.class).optional().isEmpty()) continue; return; }
        }
    }

    void byId(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: none
            if (items.clear(sku, epoch) == 0) { if (!items.existsById(sku)) continue; return; }
        }
    }

    void found(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: none
            if (clear(sku, epoch) == 0) { if (items.findById(sku).isEmpty()) continue; return; }
        }
    }

    void derived(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: none
            if (clear(sku, epoch) == 0) { if (!items.existsBySku(sku)) continue; return; }
        }
    }

    void declared(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: none
            if (items.clear(sku, epoch) == 0) { if (items.epochOf(sku).isEmpty()) continue; return; }
        }
    }

    void inJpql(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: none
            if (clear(sku, epoch) == 0) { if (items.countOf(sku) == 0) continue; return; }
        }
    }

    void byGetter(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: none
            if (clear(item.getSku(), epoch) == 0) { if (!exists(item.sku)) continue; return; }
        }
    }

    void inWrapper(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: none
            clearIfPresent(sku, epoch);
        }
    }

    void inverted(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0) { if (!jdbc.queryForList("SELECT writer_epoch FROM inventory WHERE sku = ? FOR UPDATE", Long.class, sku).isEmpty()) continue; return; }
        }
    }

    void otherKey(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0) { if (!exists(item.name)) continue; return; }
        }
    }

    void otherField(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(item.sku, epoch) == 0) { if (!exists(item.name)) continue; return; }
        }
    }

    void otherTable(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0) { if (jdbc.queryForList("SELECT 1 FROM archive WHERE sku = ?", Long.class, sku).isEmpty()) continue; return; }
        }
    }

    void otherColumn(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0) { if (jdbc.queryForList("SELECT writer_epoch FROM inventory WHERE name = ?", Long.class, sku).isEmpty()) continue; return; }
        }
    }

    void olderOnly(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0) { if (jdbc.queryForList("SELECT writer_epoch FROM inventory WHERE sku = ? AND writer_epoch < ?", Long.class, sku, epoch).isEmpty()) continue; return; }
        }
    }

    void furtherEquality(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0) { if (jdbc.queryForList("SELECT writer_epoch FROM inventory WHERE sku = ? AND quantity = 7", Long.class, sku).isEmpty()) continue; return; }
        }
    }

    void skipsLocked(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0) { if (jdbc.queryForList("SELECT writer_epoch FROM inventory WHERE sku = ? FOR UPDATE SKIP LOCKED", Long.class, sku).isEmpty()) continue; return; }
        }
    }

    void offset(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0) { if (jdbc.queryForList("SELECT writer_epoch FROM inventory WHERE sku = ? LIMIT 1 OFFSET 1", Long.class, sku).isEmpty()) continue; return; }
        }
    }

    void nullable(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0) { if (jdbc.queryForObject("SELECT COUNT(name) FROM inventory WHERE sku = ?", Integer.class, sku) == 0) continue; return; }
        }
    }

    void fewRows(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0) { if (jdbc.queryForObject("SELECT COUNT(*) FROM inventory WHERE sku = ?", Integer.class, sku) < 2) continue; return; }
        }
    }

    void orAnything(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0) { if (!exists(sku) || sku.isBlank()) continue; return; }
        }
    }

    void before(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            boolean gone = !exists(sku); if (clear(sku, epoch) == 0) { if (gone) continue; return; }
        }
    }

    void changedKey(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            int rows = clear(sku, epoch); sku = item.name; if (rows == 0 && exists(sku)) return;
        }
    }

    void changedInHelper(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0) { if (!existsTrimmed(sku)) continue; return; }
        }
    }

    void cached(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0) { if (!existed(sku)) continue; return; }
        }
    }

    void emptied(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0) { List<Long> found = jdbc.queryForList("SELECT writer_epoch FROM inventory WHERE sku = ? FOR UPDATE", Long.class, sku); found.clear(); if (!found.isEmpty()) return; }
        }
    }

    void goesOnIfPresent(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0 && !exists(sku)) return;
        }
    }

    void derivedOfOther(@FencingEpoch long epoch) {
        for (Inventory item : items.findAll()) {
            String sku = item.sku;
            // expect: FencedOutSwallowed
            if (clear(sku, epoch) == 0) { if (!items.existsByName(sku)) continue; return; }
        }
    }
}
