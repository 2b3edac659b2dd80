import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import org.springframework.jdbc.core.JdbcTemplate;

class Stock {
    JdbcTemplate jdbc;

    void clear() {
        jdbc.update("DELETE FROM inventory" + " WHERE quantity = 0");
    }

    @FencedWrite("inventory")
    void drop(@FencingEpoch long epoch) {
        jdbc.update("DELETE FROM inventory WHERE writer_epoch < ?", epoch);
    }

    @FencedWrite("inventory")
    int dropByClock(@FencingEpoch long epoch) {
        return jdbc.update("DELETE FROM inventory WHERE writer_epoch < ?", System.nanoTime());
    }
}
