package cases.daotexts;

import dev.fencing.annotations.UnfencedWriteAllowed;
import org.springframework.jdbc.core.JdbcTemplate;

class Guarded {

    @UnfencedWriteAllowed(tables = "inventory", reason = "runs before any worker starts")
    private static final String SEED = "UPDATE inventory SET quantity = 0";

    private final JdbcTemplate jdbc;

    Guarded(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    void seed() {
        jdbc.update(SEED);
    }

    @UnfencedWriteAllowed(tables = "inventory", reason = "runs before any worker starts")
    void clear() {
        jdbc.update("DELETE FROM inventory");
    }

    void both() {
        // expect: UnfencedWrite
        jdbc.update("DELETE FROM inventory WHERE sku = 'a'");
    }
}
