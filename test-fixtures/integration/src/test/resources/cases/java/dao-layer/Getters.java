package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

/** The statement belongs to a subclass. */
abstract class Getters {

    private final JdbcTemplate jdbc;

    Getters(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    abstract String sql();

    int run(String sku) {
        // expect: UnverifiableSql
        return jdbc.update(sql(), sku);
    }

    static class Prices extends Getters {
        Prices(JdbcTemplate jdbc) {
            super(jdbc);
        }

        @Override
        String sql() {
            return "DELETE FROM price WHERE sku = ?";
        }
    }

    static class Stock extends Getters {
        Stock(JdbcTemplate jdbc) {
            super(jdbc);
        }

        @Override
        String sql() {
            // expect: UnfencedWrite
            return "DELETE FROM inventory WHERE sku = ?";
        }
    }
}
