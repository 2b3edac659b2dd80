import dev.fencing.annotations.*;
import org.springframework.jdbc.core.JdbcTemplate;

class Reads {
    private JdbcTemplate jdbc;

    int quantity(long id) {
        return jdbc.queryForObject("SELECT quantity FROM inventory WHERE id = ?", Integer.class, id);
    }

    @FencedWrite("inventory")
    int store(long id, int quantity, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE inventory SET quantity = ?, writer_epoch = ? WHERE id = ? AND writer_epoch < ?",
                quantity, epoch, id, epoch);
    }

    // expect: UnlockedRead
    int throughMethods(long id, @FencingEpoch long epoch) {
        int left = quantity(id) - 1;
        return store(id, left, epoch);
    }

    // expect: UnlockedRead
    int throughWith(long id, @FencingEpoch long epoch) {
        int old = jdbc.queryForObject(
                "WITH stock AS (SELECT quantity FROM inventory WHERE id = ?) SELECT quantity FROM stock", Integer.class, id);
        return store(id, old - 1, epoch);
    }

    // expect: UnlockedRead
    int throughCommaJoin(long id, @FencingEpoch long epoch) {
        int old = jdbc.queryForObject(
                "SELECT i.quantity FROM orders o, inventory i WHERE o.item = i.id AND o.id = ?", Integer.class, id);
        return store(id, old - 1, epoch);
    }

    // expect: none
    int lockedInWith(long id, @FencingEpoch long epoch) {
        int old = jdbc.queryForObject(
                "WITH stock AS (SELECT quantity FROM inventory WHERE id = ? FOR UPDATE) SELECT quantity FROM stock",
                Integer.class, id);
        return store(id, old - 1, epoch);
    }

    // expect: none
    int onlyTheKey(@FencingEpoch long epoch) {
        long id = jdbc.queryForObject("SELECT min(id) FROM inventory", Long.class);
        return store(id, 0, epoch);
    }

    // expect: none
    @FencedWrite("inventory")
    int compareAndSet(long id, @FencingEpoch long epoch) {
        int old = quantity(id);
        return jdbc.update("UPDATE inventory SET quantity = ?, writer_epoch = ? WHERE quantity = ? AND writer_epoch < ?",
                old - 1, epoch, old, epoch);
    }
}
