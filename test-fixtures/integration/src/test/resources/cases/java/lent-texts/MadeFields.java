package cases.lenttexts;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

/** A field's text that a static helper makes for the constructor. */
class MadeFields {

    private final JdbcTemplate jdbc;
    private final String zero;
    private final String drop = drop("inventory");

    MadeFields(JdbcTemplate jdbc, String suffix) {
        this.jdbc = jdbc;
        this.zero = zero("inventory");
    }

    private static String zero(String table) {
        return "UPDATE " + table + " SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";
    }

    private static String drop(String table) {
        return "DELETE FROM " + table + " WHERE sku = ? AND writer_epoch < ?";
    }

    @FencedWrite("inventory")
    int zero(String sku, FencingToken token) {
        return jdbc.update(zero, token.epoch(), sku, token.epoch());
    }

    @FencedWrite("inventory")
    int drop(String sku, FencingToken token) {
        return jdbc.update(drop, sku, token.epoch());
    }

    static class Whole {
        private final JdbcTemplate jdbc;
        private final String sql;

        Whole(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
            this.sql = statement();
        }

        private static String statement() {
            return "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
        }

        @FencedWrite("inventory")
        int run(String sku, FencingToken token) {
            return jdbc.update(sql, sku, token.epoch());
        }
    }

    static class Anywhere {
        private final JdbcTemplate jdbc;
        private final String statement;

        Anywhere(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
            this.statement = statement();
        }

        private static String statement() {
            // expect: UnfencedWrite
            return "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
        }

        int run(String sku, FencingToken token) {
            return jdbc.update(statement, sku, token.epoch());
        }
    }
}
